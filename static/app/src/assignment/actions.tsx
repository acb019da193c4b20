import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { AssignmentView } from '../../../../src/assignments/api/panel-contract';
import { Outcome } from '../ui/feedback';
import { Menu, type MenuItem } from '../ui/menu';
import { useActing } from './act';
import { ActionDialog, type ActionDialogProps } from './action-dialog';
import { ACTION_LABELS, type ActionType } from './view';

const MAX_BUTTONS = 2;
/** The answers to an offer and to a suggestion. */
const AWAITED = [ACTION_LABELS.accept, ACTION_LABELS.assign];

/** The likeliest actions are buttons; the others are in the menu. */
export function AssignmentActions({ view }: { view: AssignmentView }): ReactElement {
  const acting = useActing();
  // The dialog acts on what the viewer saw when they opened it.
  const [dialog, setDialog] = useState<Pick<ActionDialogProps, 'type' | 'view'>>();
  const { round, suggested } = view;

  const direct = (type: ActionType): MenuItem => ({
    label: ACTION_LABELS[type],
    choose: () => acting.mutate({ action: { type }, round }),
  });
  const asking = (type: ActionDialogProps['type'], label = ACTION_LABELS[type]): MenuItem => ({
    label: `${label}…`,
    choose: () => {
      acting.reset();
      setDialog({ type, view });
    },
  });

  function controlsOf({ type, needsReason }: AssignmentView['actions'][number]): readonly MenuItem[] {
    switch (type) {
      case 'accept':
      case 'route-again':
        return [direct(type)];
      case 'reassign':
        return [asking(type)];
      case 'take-over':
        return [needsReason ? asking(type) : direct(type)];
      case 'assign':
        if (suggested === undefined || needsReason) return [asking(type)];
        return [direct(type), asking(type, 'Choose someone else')];
    }
  }

  const controls = view.actions.flatMap(controlsOf);
  return (
    <>
      {controls.length === 0 ? null : (
        <div className="actions">
          {controls.slice(0, MAX_BUTTONS).map(({ label, choose }) => (
            <Button
              key={label}
              appearance={AWAITED.includes(label) ? 'primary' : 'default'}
              isLoading={acting.isPending}
              onClick={choose}
            >
              {label}
            </Button>
          ))}
          <Menu name="the assignment" items={controls.slice(MAX_BUTTONS)} />
        </div>
      )}
      <Outcome change={acting} what="Couldn’t change the assignment" />
      {dialog === undefined ? null : <ActionDialog {...dialog} close={() => setDialog(undefined)} />}
    </>
  );
}
