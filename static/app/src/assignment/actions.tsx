import type { ReactElement } from 'react';
import type { AssignmentView } from '../../../../src/assignments/panel/contract';
import { openDialog } from '../dialog/open-dialog';
import type { CheckedRights } from '../panel/checked-rights';
import { assignmentTexts as texts } from '../texts/assignment';
import { Outcome } from '../ui/feedback';
import { Menu, type MenuItem } from '../ui/menu';
import { PlainButton } from '../ui/plain-button';
import { showAssignment, useAssignmentMutation } from './act';
import { type ActionForm, type ActionType, dialogInput } from './view';

const MAX_BUTTONS = 2;
/** The actions that accept an offer or a suggestion get the primary button. */
const PRIMARY_LABELS = [texts.actions.accept, texts.actions.assign];

type Props = { view: AssignmentView; checked: CheckedRights<AssignmentView | null>; isBare: boolean };

/** Shows the most likely actions as buttons. The others are in a menu, including all that need rights in Jira. */
export function AssignmentActions({ view, checked, isBare }: Props): ReactElement {
  const mutation = useAssignmentMutation(showAssignment);
  const { round, suggested, isUnchecked } = view;
  const actions = checked.value?.actions ?? view.actions;
  const isUnassigned = view.state === 'unassigned' && !view.isSearching;

  const direct = (type: ActionType, label = texts.actions[type]): MenuItem => ({
    label,
    choose: () => mutation.mutate({ action: { type }, round }),
  });
  const asking = (type: ActionForm['type'], label = texts.actions[type]): MenuItem => ({
    label: `${label}…`,
    choose: () => {
      mutation.reset();
      openDialog('assignment', dialogInput(type, { ...view, actions }), showAssignment);
    },
  });

  function controlsOf({ type, needsReason }: AssignmentView['actions'][number]): readonly MenuItem[] {
    switch (type) {
      case 'accept':
      case 'hand-over':
        return [direct(type)];
      case 'route-again':
        return [isUnassigned ? direct(type, texts.find) : direct(type)];
      case 'reassign':
        return [asking(type)];
      case 'take-over':
        return [needsReason ? asking(type) : direct(type)];
      case 'assign':
        if (suggested === undefined || needsReason) return [asking(type)];
        return [direct(type), asking(type, texts.chooseOther)];
    }
  }

  function likelyControls(): readonly MenuItem[] {
    // Without the card, "Reassign…" could be taken for an action of the approval above it.
    if (!isUnassigned) return isBare ? [] : view.actions.flatMap(controlsOf).slice(0, MAX_BUTTONS);
    // Most people may assign work, so this button doesn't wait for the check. The app refuses the others.
    const mayFind = (isUnchecked && checked.value === undefined) || actions.some(({ type }) => type === 'route-again');
    return mayFind ? [direct('route-again', texts.find)] : [];
  }

  const buttons = likelyControls();
  const others = actions.flatMap(controlsOf).filter(({ label }) => !buttons.some((each) => each.label === label));
  const menuLabel = isBare ? texts.bareMenu : texts.onlyMenu;
  return (
    <>
      {actions.length === 0 && !isUnchecked ? null : (
        <div className="actions">
          {buttons.map(({ label, choose }) => (
            <PlainButton
              key={label}
              appearance={PRIMARY_LABELS.includes(label) ? 'primary' : 'default'}
              isBusy={mutation.isPending}
              onClick={choose}
            >
              {label}
            </PlainButton>
          ))}
          <Menu
            name={texts.menu}
            items={others}
            label={buttons.length === 0 ? menuLabel : undefined}
            loadItems={isUnchecked ? checked.check : undefined}
          />
        </div>
      )}
      <Outcome change={mutation} what={texts.failed} />
    </>
  );
}
