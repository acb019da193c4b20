import type { AssignmentView } from '../../../../src/assignments/panel/contract';
import { openDialog } from '../dialog/open-dialog';
import type { CheckedRights } from '../panel/checked-rights';
import { assignmentTexts as texts } from '../texts/assignment';
import type { MenuItem } from '../ui/menu';
import { type AssignmentMutation, useAssignmentMutation } from './act';
import { type ActionForm, type ActionType, dialogInput, hasCard } from './view';

const MAX_BUTTONS = 2;

type Controls = {
  mutation: AssignmentMutation;
  /** The most likely actions. */
  buttons: readonly MenuItem[];
  /** The others, including all that need rights in Jira. */
  menu: { name: string; items: readonly MenuItem[]; loadItems?: () => Promise<boolean> };
};

export function useAssignmentControls(
  view: AssignmentView,
  checked: CheckedRights<AssignmentView | null>,
  onChange: (view: AssignmentView | undefined) => void,
): Controls {
  const mutation = useAssignmentMutation(onChange);
  const { round, suggested, isUnchecked } = view;
  const actions = checked.value?.actions ?? view.actions;
  const isUnassigned = view.state === 'unassigned' && !view.isSearching;

  const direct = (type: ActionType, label = texts.actions[type]): MenuItem => ({
    label,
    choose: () => mutation.mutate({ action: { type }, round }),
  });
  const asking = (type: ActionForm['type'], label = texts.actions[type]): MenuItem => ({
    label: `${label}…`,
    hint: texts.hints[type],
    choose: () => {
      mutation.reset();
      openDialog('assignment', dialogInput(type, { ...view, actions }), onChange);
    },
  });

  function controlsOf({ type, needsReason }: AssignmentView['actions'][number]): readonly MenuItem[] {
    switch (type) {
      case 'accept':
      case 'hand-over':
      case 'leave-unassigned':
        return [direct(type)];
      case 'route-again':
        return [isUnassigned ? direct(type, texts.find) : { ...direct(type), hint: texts.hints[type] }];
      case 'reassign':
        return [asking(type)];
      case 'take-over':
        return [needsReason ? asking(type) : { ...direct(type), hint: texts.hints[type] }];
      case 'assign':
        if (suggested === undefined || needsReason) return [asking(type)];
        return [direct(type), asking(type, texts.chooseOther)];
    }
  }

  function likelyControls(): readonly MenuItem[] {
    // Without the card, "Reassign…" could be taken for an action of the approval above it.
    if (!isUnassigned) return hasCard(view) ? view.actions.flatMap(controlsOf).slice(0, MAX_BUTTONS) : [];
    // Most people may assign work, so this button doesn't wait for the check. The app refuses the others.
    const mayFind = (isUnchecked && checked.value === undefined) || actions.some(({ type }) => type === 'route-again');
    return mayFind ? [direct('route-again', texts.find)] : [];
  }

  const buttons = likelyControls();
  const items = actions.flatMap(controlsOf).filter(({ label }) => !buttons.some((each) => each.label === label));
  return { mutation, buttons, menu: { name: texts.menu, items, loadItems: isUnchecked ? checked.check : undefined } };
}
