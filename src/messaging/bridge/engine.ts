import type { Button, ModalView } from '@slack/types';
import type { EntityName, LogFields } from '../../base/ports';
import type { CommandId } from '../../base/runtime/record';
import type { ClickedRow, Receipt, Submission } from '../../base/runtime/submission';
import type { AccountId, Instant, PersonId, SlackTeamId } from '../../base/shared/brand';
import type { Result } from '../../base/shared/result';
import type { OpenedView } from '../../clients/slack/client';
import type { People } from '../../site/people/core/model';
import type { Reference } from '../../site/subjects/core/reference';
import type { Sentence } from '../core/inbox';
import type { RestOfList } from '../core/list';
import type { Notification } from '../core/model';
import type { WaitingClick } from '../core/notifier';
import type { FormEntry, FormSubmission, SlackOrigin } from './requests/parse';
import type { SlackAnswer } from './requests/requests';

/**
 * The contract between the Slack bridge and the engines. A button's value is a token, which leads to its record: the
 * key of the notification that has the button or, without a message, a `partToken`.
 */

/**
 * The interface that an engine provides to the Slack bridge. The bridge checks who clicked, meets Slack's deadline and
 * reports the outcome. The engine defines what its buttons do and say.
 */
export type SlackEngine = SlackButtons & {
  /** The entity that stores the engine's records, so that the bridge can read a record together with its message. */
  readonly entity: EntityName;
} & SlackClicks;

/** The part of an engine that is loaded on the first click. */
export type SlackClicks = {
  parse(stored: unknown): SlackRecord | Promise<SlackRecord>;
  /** Runs a command from the queue. */
  run(record: string, command: unknown, id: CommandId, receipt: Receipt): Promise<ClickOutcome>;
};

/** The part of an engine that is needed to open a modal. Its module must load quickly. */
export type SlackButtons = {
  /** The prefix of the engine's record ids and button tokens. */
  readonly prefix: string;
  /** The action of each button, by action id. */
  readonly actions: ReadonlyMap<string, Action>;
  /** The engine's forms, by callback id. */
  readonly forms: ReadonlyMap<string, FormDeclaration>;
};

/** The form that creates a record, and so has no token. It checks the sender's account itself. */
export type RequestForm = {
  /** Replaces the loading view with the form for this subject. */
  fill(sender: SlackOrigin, view: OpenedView, reference: Reference): Promise<void>;
  respond(submission: FormSubmission, deadline: Instant): Promise<SlackAnswer>;
};

/**
 * A button either runs a command or opens the form with the given callback ID. `outlivesRow` is for a button that stays
 * on a final record's message, whose row is deleted after the retention period. A read-only form always does.
 * `mayObject` is for a button with which a person can say no. Its record is told if the click is refused.
 */
export type Action<FormId extends string = string> =
  | { readonly type: 'command'; readonly outlivesRow?: true; readonly mayObject?: true }
  | { readonly type: 'form'; readonly form: FormId };

export const COMMAND = { type: 'command' } as const;
export const LASTING_COMMAND = { type: 'command', outlivesRow: true } as const;
export const OBJECTING_COMMAND = { type: 'command', mayObject: true } as const;
export const opensForm = <FormId extends string>(form: FormId) => ({ type: 'form', form }) as const;

export type ButtonType<FormId extends string = string> = {
  readonly label: string;
  readonly style?: 'primary' | 'danger';
  readonly action: Action<FormId>;
};

/** A record type's buttons, by action ID. These IDs must never change, because sent messages still use them. */
export type ButtonTable<FormId extends string = string> = Readonly<Record<string, ButtonType<FormId>>>;

/** The keys of `Table` whose values have the type `Match`. */
type KeysWhere<Table, Match> = { [Key in keyof Table]: Table[Key] extends Match ? Key : never }[keyof Table];

/** The buttons and forms that run a command. Key the handlers by this type, so that a missing one is a type error. */
export type CommandSource<Buttons, Forms = unknown> =
  KeysWhere<Buttons, { action: { type: 'command' } }> | Exclude<keyof Forms, KeysWhere<Forms, { isReadOnly: true }>>;

export const slackButtons = (
  prefix: string,
  buttons: ButtonTable,
  forms: Readonly<Record<string, FormDeclaration>> = {},
): SlackButtons => ({
  prefix,
  actions: new Map(Object.entries(buttons).map(([id, { action }]) => [id, action])),
  forms: new Map(Object.entries(forms)),
});

export type FormDeclaration = {
  readonly title: string;
  /** Set for a read-only form, which opens even if decisions require a login. */
  readonly isReadOnly?: true;
  /** Set if loading the form's content takes longer than Slack allows for a click. */
  readonly isSlow?: true;
  /** Set for a read-only view with buttons that decide. It doesn't open if decisions require a login. */
  readonly isDialog?: true;
  /** Set if a person can say no with this form. Its record is told if the form is refused, or never shown. */
  readonly mayObject?: true;
  /** Shown in a list's dialog after submitting, if the form saves no decision. */
  readonly progress?: string;
};

/** A button click, or the opening or submission of a form. */
export type UserAction = {
  /** The action id of the button, or the callback id of the form. */
  readonly action: string;
  readonly by: PersonId;
  /** Undefined for an App Home button that isn't tied to a message. */
  readonly message?: Notification;
  /** Set instead if the message's row has been deleted. It is the key that the row had. */
  readonly deletedRow?: string;
  /** Set if the form opens in App Home or in a dialog. Such forms are always filled by a queued task. */
  readonly isAtHome?: boolean;
  /** Set if the form is filled while Slack waits, which leaves no time to call Jira or Confluence. */
  readonly isSlackWaiting?: boolean;
  /** The part of the record that the action is about. */
  readonly step: number;
  /** The values entered in the form, by block id. */
  readonly entries?: ReadonlyMap<string, FormEntry>;
  /**
   * Identifies what the form showed when it opened. It is the `private_metadata` that the engine set, and contains no
   * spaces.
   */
  readonly seen?: string;
  /** The id of the block with the button that was clicked. */
  readonly block?: string;
  /** The list's other open lines, if the person is working through a list in a dialog. */
  readonly rest?: RestOfList;
  /** The workspace of the users who were chosen in the form. */
  readonly team?: SlackTeamId;
};

/** A record that the bridge has loaded. Its content is opaque to everything but its engine. */
export type SlackRecord = {
  /** Set once the rows of its messages may have been deleted. It then checks each reader's part and access itself. */
  readonly isFinal?: boolean;
  readonly id: string;
  /** The fields to log for the record, in addition to its ID. */
  readonly logFields?: LogFields;
  /** Returns the accounts that a channel message asks to respond. A button without a message has no round. */
  accountsAsked(message: { readonly step: number; readonly round?: number }): readonly AccountId[];
  commandFor(action: UserAction): Result<ButtonCommand, RefusedClick>;
  /** Called when an action that `mayObject`, or its form, has failed or was refused, by the engine or the bridge. */
  noteRefused?(action: UserAction): Promise<void>;
  /** `known` returns the people that Baton already knows. The bridge adds the callback id and the token. */
  buildForm(
    action: UserAction,
    known: (ids: readonly PersonId[]) => Promise<People>,
  ): Promise<Result<ModalView, RefusedClick>>;
  buildOnwardButtons?(action: Pick<UserAction, 'by' | 'message' | 'step' | 'rest'>): Promise<OnwardButtons>;
};

/** What a person can do after reading a result or a refusal. */
export type OnwardButtons = {
  /** Opens the next request of a list. */
  readonly next?: Button;
  readonly undo?: Button;
  /** A block ID that ties `undo` to the present decision, for a dialog that stays open. */
  readonly undoBlock?: string;
  /** Opens a dialog with `undo`, for an answer that can't be updated. */
  readonly toUndo?: Button;
  /** Opens the same request again. */
  readonly again?: Button;
  readonly isListDone?: boolean;
};

export type ButtonCommand = {
  /** Queued as JSON and later passed to `run`. */
  readonly what: Readonly<Record<string, unknown>>;
  /** Set if the command calls a product or takes longer than Slack's timeout. Such commands are always queued. */
  readonly isSlow?: boolean;
  run(id: CommandId, attempts: number, receipt: Receipt): Promise<ClickOutcome>;
};

export type ClickOutcome = Result<ClickConfirmation, RefusedClick>;

export type ClickConfirmation = {
  /** The answer, if it is known already. A stored click gets its answer from the run that checks it. */
  readonly text?: Sentence;
  /** The click, if this call has stored it. */
  readonly stored?: WaitingClick;
  /** The person's earlier click, if this one took its place and no event reports that. */
  readonly replaced?: Pick<Submission<unknown>, 'id' | 'answerTo'>;
  /** Queues the run that checks the record's clicks, and then redraws the row `clicked`. */
  readonly queueCheck?: (clicked: ClickedRow | undefined) => Promise<void>;
};

/** Why an action was refused without changing anything. */
export type RefusedClick = {
  readonly code: string;
  readonly text: Sentence;
  /** Whether the refusal applies to every reader, which means that the message is out of date. */
  readonly forEveryone: boolean;
  /** The block id of the input that the person has to correct. */
  readonly input?: string;
  /** Set if the same request may succeed shortly. The form then stays open, or is filled by a queued task. */
  readonly isTemporary?: boolean;
  /** Set if the person acted on older content. A dialog is then filled again. */
  readonly isStale?: boolean;
  /** The text that the person entered, which was not recorded. */
  readonly written?: string;
};

/** The engine or record type that a record belongs to. */
export const byPrefix = <E extends Pick<SlackEngine, 'prefix'>>(engines: readonly E[], record: string): E | undefined =>
  engines.find(({ prefix }) => record.startsWith(prefix));

/** Two engines may use the same action id, so the token decides which engine the button belongs to. */
export const actionOf = (
  engines: readonly Pick<SlackEngine, 'prefix' | 'actions'>[],
  id: string,
  token: string,
): Action | undefined => findInEngines(engines, token, ({ actions }) => actions.get(id));

/** Like `actionOf`, for the callback ids of forms. */
export const formOf = (
  engines: readonly Pick<SlackEngine, 'prefix' | 'forms'>[],
  id: string,
  token: string,
): FormDeclaration | undefined => findInEngines(engines, token, ({ forms }) => forms.get(id));

/** Whether a person can say no with this command's button, or with the form that has this callback ID. */
export function mayObject(engines: readonly SlackButtons[], id: string, token: string): boolean {
  const action = actionOf(engines, id, token);
  const declared = action?.type === 'command' ? action : formOf(engines, id, token);
  return declared?.mayObject === true;
}

/** The callback ID of the engine's dialog. */
export const dialogOf = (
  engines: readonly Pick<SlackEngine, 'prefix' | 'forms'>[],
  token: string,
): string | undefined =>
  findInEngines(engines, token, ({ forms }) => [...forms].find(([, { isDialog }]) => isDialog)?.[0]);

/**
 * If the token belongs to no engine, falls back to the first engine that has a match, so that the person still gets an
 * answer.
 */
function findInEngines<E extends Pick<SlackEngine, 'prefix'>, T>(
  engines: readonly E[],
  token: string,
  pick: (engine: E) => T | undefined,
): T | undefined {
  const owner = byPrefix(engines, token);
  return (owner && pick(owner)) ?? engines.map(pick).find((match) => match !== undefined);
}

/** The token for a button that refers to one part of a record and isn't tied to a message. */
export const partToken = (record: string, step: number): string => `${record}#${step}`;

export function readPartToken(token: string): { readonly record: string; readonly step: number } | undefined {
  const [, record, step] = /^([a-zA-Z0-9-]{1,64})#(\d{1,6})$/.exec(token) ?? [];
  return record === undefined ? undefined : { record, step: Number(step) };
}
