import type { InputBlock, ModalView } from '@slack/types';
import { type AccountId, isExternal } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import type { SlackClient } from '../../../clients/slack/client';
import { TIMEOUT_MS } from '../../../clients/slack/timeouts';
import { DELEGATE_FORM, DELEGATE_HERE_FORM, DIGEST_FORM, OWN_FORMS, SETTINGS_FORM } from '../../blocks/actions';
import { label, section } from '../../blocks/elements';
import type { DigestPlan } from '../../core/digest/digest';
import type { Preferences, QuietHours } from '../../core/quiet';
import { quietNote } from '../../digest/words';
import type { Connection } from '../../workspaces/model';
import type { ActionRunner } from '../clicks/action-runner';
import { identifiedAs } from '../clicks/actor';
import type { Senders } from '../clicks/senders';
import type { Targets } from '../clicks/target';
import type { PauseTexts } from '../pause';
import type { FormSubmission, SlackOrigin } from '../requests/parse';
import { answer, jsonAnswer, type SlackAnswer } from '../requests/requests';
import {
  errorsAnswer,
  type FormEntries,
  type FormFaults,
  formWithError,
  input,
  textView,
  timeIn,
  title,
} from '../views';
import { refusedText, type SlackRefusal } from '../words';
import { type DelegationFormDeps, loadAwayForm, saveDelegation } from './delegation';
import { digestForm, digestText, readDigestForm, WANTED } from './digest';

export type HomeFormDeps = DelegationFormDeps & {
  senders: Pick<Senders, 'resolveLink' | 'verifyMatch'>;
  find: Targets['find'];
  actionRunner: Pick<ActionRunner, 'identifyActor' | 'checkMayAct'>;
  pause: Pick<PauseTexts, 'refusal'>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'fetchUser'>;
  ownSettings: {
    load(account: AccountId): Promise<Preferences | undefined>;
    setQuietHours(
      account: AccountId,
      chosen: { timeZone: string; quietHours: QuietHours | undefined },
    ): Promise<Preferences>;
    setDigest(
      account: AccountId,
      chosen: { timeZone: string; plan: DigestPlan | undefined },
    ): Promise<Result<Preferences, 'unknown-time-zone'>>;
  };
};

type Name = keyof typeof OWN_FORMS;
type Person = { readonly account: AccountId; readonly timeZone: string };

/** A form that belongs to no engine. */
type OwnForm = {
  /** Undefined if the form is the same for everyone, so that it can open without loading anything. */
  readonly view?: (account: AccountId, sender: SlackOrigin, connection: Connection) => Promise<ModalView>;
  /** Returns the account whose settings change, or the reason why the sender may not change them. */
  readonly account: (submission: FormSubmission) => Promise<Result<AccountId, SlackRefusal>>;
  /** Returns the reply to show to the person, or the errors for each input. */
  readonly save: (submission: FormSubmission, person: Person) => Promise<Result<string, FormFaults>>;
};

const UTC = 'UTC';

/** Block IDs of the inputs for quiet hours. */
const QUIET_FROM = 'quiet-from';
const QUIET_TO = 'quiet-to';

/** Forms for personal settings: absence, quiet hours and the digest. */
export function createOwnForms(deps: HomeFormDeps) {
  const { senders, find, actionRunner, followUp, clientOf, ownSettings, pause } = deps;

  async function resolveTrustedAccount(sender: SlackOrigin): Promise<Result<AccountId, SlackRefusal>> {
    const linked = await senders.resolveLink(sender.team, sender.user);
    if (linked === undefined) return err('not-linked');
    const trusted = await senders.verifyMatch(sender, linked.account);
    return trusted.ok ? ok(linked.account) : trusted;
  }

  /** If deciding requires a login, so does delegating, because it lets the delegate decide. */
  async function resolveDecidingAccount(sender: SlackOrigin): Promise<Result<AccountId, SlackRefusal>> {
    const linked = await senders.resolveLink(sender.team, sender.user);
    if (linked === undefined) return err('not-linked');
    const refusal = await actionRunner.checkMayAct(sender, linked.account);
    return refusal === undefined ? ok(linked.account) : err(refusal);
  }

  /** Identifies the person through the message, which may be the only evidence of who they are. */
  async function findAskedAccount(submission: FormSubmission): Promise<Result<AccountId, SlackRefusal>> {
    const target = await find(submission.token);
    if (target === undefined) return err('message-unknown');
    const actor = await actionRunner.identifyActor(target, submission);
    if (!actor.ok) return actor;
    const { by } = actor.value;
    if (isExternal(by)) return err('message-unknown');
    const refusal = await actionRunner.checkMayAct(identifiedAs(submission, actor.value), by);
    return refusal === undefined ? ok(by) : err(refusal);
  }

  async function saveQuietHours({ entries }: FormSubmission, { account, timeZone }: Person) {
    const read = readQuietHoursForm(entries);
    if (!read.ok) return read;
    const saved = await ownSettings.setQuietHours(account, { timeZone, quietHours: read.value });
    const note = saved.digest?.status === 'planned' ? quietNote(saved, saved.digest.plan) : undefined;
    return ok(`Your settings are saved.${note === undefined ? '' : ` About your digest: ${note}`}`);
  }

  async function saveDigest({ entries }: FormSubmission, { account, timeZone }: Person) {
    const read = readDigestForm(entries);
    if (!read.ok) return read;
    const saved = await ownSettings.setDigest(account, { timeZone, plan: read.value });
    return saved.ok ? ok(digestText(saved.value).join(' ')) : err({ [WANTED]: NO_ZONE });
  }

  const save: OwnForm['save'] = (submission, person) => saveDelegation(deps, submission, person);
  const awayView: OwnForm['view'] = async (account, sender, connection) =>
    loadAwayForm(deps, sender.team, { account, timeZone: await fetchTimeZone(sender, connection) });
  const quietHoursView: OwnForm['view'] = async (account) => quietHoursForm(await ownSettings.load(account));
  const digestView: OwnForm['view'] = async (account) => digestForm(await ownSettings.load(account));
  const forms: Record<Name, OwnForm> = {
    [DELEGATE_FORM]: { view: awayView, account: resolveDecidingAccount, save },
    [DELEGATE_HERE_FORM]: { account: findAskedAccount, save },
    [SETTINGS_FORM]: { view: quietHoursView, account: resolveTrustedAccount, save: saveQuietHours },
    [DIGEST_FORM]: { view: digestView, account: resolveTrustedAccount, save: saveDigest },
  };

  async function load(sender: SlackOrigin, name: Name, connection: Connection): Promise<ModalView> {
    const { view } = forms[name];
    const linked = await senders.resolveLink(sender.team, sender.user);
    if (linked === undefined || view === undefined) return textView(OWN_FORMS[name], refusedText('not-linked'));
    return view(linked.account, sender, connection);
  }

  async function submit(submission: FormSubmission, name: Name, connection: Connection): Promise<SlackAnswer> {
    const { team, user } = submission;
    const form = forms[name];
    const account = await form.account(submission);
    if (!account.ok) return formWithError(submission, delegationRefused(account.error));

    const timeZone = await fetchTimeZone(submission, connection);
    const saved = await form.save(submission, { account: account.value, timeZone });
    if (!saved.ok) {
      // If Atlassian's quota blocked a lookup, that is the real cause, and not the person's input.
      const quotaPauseText = await pause.refusal();
      return quotaPauseText === undefined ? errorsAnswer(saved.error) : formWithError(submission, quotaPauseText);
    }
    // The form of a message shows its result in the modal. All others close, and App Home shows it.
    if (name === DELEGATE_HERE_FORM) {
      return jsonAnswer({ response_action: 'update', view: textView(OWN_FORMS[name], saved.value) });
    }
    await followUp({ type: 'home', team, user, said: saved.value });
    return answer(200);
  }

  async function fetchTimeZone({ user }: SlackOrigin, connection: Connection): Promise<string> {
    return (await clientOf(connection).fetchUser(user, TIMEOUT_MS.modal))?.timeZone ?? UTC;
  }

  return { load, submit, resolveTrustedAccount, resolveDecidingAccount, fetchTimeZone };
}

export type OwnForms = ReturnType<typeof createOwnForms>;

export const delegationRefused = (refusal: SlackRefusal): string =>
  refusal === 'log-in-to-decide' ? LOG_IN_TO_DELEGATE : refusedText(refusal);

const LOG_IN_TO_DELEGATE =
  'Decisions are made in Jira and Confluence here, so nothing was changed. Delegate there, under Baton’s My settings.';
const NO_ZONE = 'Baton doesn’t know your Slack time zone. Choose another one in Slack’s preferences.';

export const quietHoursForm = (preferences: Preferences | undefined): ModalView => ({
  type: 'modal',
  callback_id: SETTINGS_FORM,
  title: title('Your settings'),
  submit: label('Save'),
  close: label('Cancel'),
  blocks: [
    section('Baton holds your messages until quiet hours end. Times are in your Slack time zone.'),
    timeInput(QUIET_FROM, 'Quiet from', preferences?.quietHours?.from),
    timeInput(QUIET_TO, 'Quiet until', preferences?.quietHours?.to),
  ],
});

/** Returns undefined when no quiet hours are chosen. */
function readQuietHoursForm(entries: FormEntries): Result<QuietHours | undefined, FormFaults> {
  const [from, to] = [QUIET_FROM, QUIET_TO].map((block) => timeIn(entries, block));
  if (from === undefined && to !== undefined) return err({ [QUIET_FROM]: 'Enter a start time.' });
  if (to === undefined && from !== undefined) return err({ [QUIET_TO]: 'Enter an end time.' });
  if (from !== undefined && from === to) return err({ [QUIET_TO]: 'Choose an end time that differs from the start.' });
  return ok(from === undefined || to === undefined ? undefined : { from, to });
}

const timeInput = (block: string, text: string, initial: string | undefined): InputBlock => ({
  ...input(block, text, { type: 'timepicker', action_id: block, initial_time: initial }),
  optional: true,
});
