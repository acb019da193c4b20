import type { ModalView } from '@slack/types';
import { APP_NAME } from '../../../base/app-names';
import type { CommandTask } from '../../../base/ports';
import { taskDelaySeconds } from '../../../base/runtime/judge';
import { type Instant, toDefinitionId } from '../../../base/shared/brand';
import {
  describeError,
  NotConnectedError,
  PausedError,
  TransientError,
  unlessTransient,
} from '../../../base/shared/errors';
import { parseJson } from '../../../base/shared/http-answer';
import { failureText } from '../../../base/shared/known-states';
import { inSequence } from '../../../base/shared/parallel';
import { err, type Result } from '../../../base/shared/result';
import { proposedDueDate } from '../../../base/shared/steps/proposed-due-date';
import { firstKnownZone } from '../../../base/time/instant';
import { chargeTo } from '../../../clients/atlassian/usage';
import type { SlackClient } from '../../../clients/slack/client';
import { escapeMrkdwn } from '../../../messaging/blocks/limits';
import type { RequestForm } from '../../../messaging/bridge/engine';
import { createPauseTexts } from '../../../messaging/bridge/pause';
import { REQUEST_TITLE } from '../../../messaging/bridge/request-command';
import { createEnqueue } from '../../../messaging/bridge/requests/enqueue';
import type { FormSubmission, SlackOrigin } from '../../../messaging/bridge/requests/parse';
import { addressOf } from '../../../messaging/bridge/requests/reply';
import { answer, jsonAnswer, type SlackAnswer } from '../../../messaging/bridge/requests/requests';
import { withTimeout } from '../../../messaging/bridge/requests/timeout';
import { errorsAnswer, isGone, textView } from '../../../messaging/bridge/views';
import { DIRECT } from '../../core/direct';
import type { DryRunStep } from '../../core/dry-run';
import { checkRequest } from '../../process/request';
import type { ApprovalServices } from '../../services';
import { type AccessibleSubject, admit, type ChosenLookup, resolveChosenAccounts } from './checks';
import { ANY_DEFINITION, describeAbsences, loadContent, repeatsOpenRequest } from './content';
import { chosenIn, prepare, type RequestFormRefusal, startFromForm } from './start';
import {
  type FormToFill,
  fillRequestTask,
  type SlackRequestDraft,
  type SubmittedForm,
  submitRequestTask,
  submittedForm,
} from './tasks';
import { chosenField, FIELD, formBlocks, formView, hasField, isProblem, MODE } from './view';

/**
 * A confirmation, or one of three errors: `faults` in single fields, a refusal that replaces the form (`closed`), or an
 * unexpected `failure`, after which the person can try again.
 */
type Outcome = Result<string, RequestFormRefusal | { readonly failure: string }>;

const NOTHING_OFFERED =
  'No approval can be requested here yet. Ask a Jira admin to turn on direct requests, or to add a definition for this space.';
const SENDING = `Sending your request… If nothing changes in a few minutes, check “Requested by you” in ${APP_NAME}’s Home tab.`;

const REFUSED = 'Your request for approval wasn’t sent.';
const UNCONFIRMED = `Your request for approval may not have been sent. Check “Requested by you” in ${APP_NAME}’s Home tab.`;

/** Leaves half of a task's 55 seconds for the rest of its work. */
const LOOKUP_MS = 25_000;
const MAX_WAITS = 10;
const MAX_WAIT_SECONDS = 120;

/**
 * The `/baton request` form. It opens as a loading view, and a queued task fills it (`runFill`). Slack sends changes
 * and submissions to `respond`. A change has the form filled again, with its earlier state as `before`. A submission
 * starts the approval while Slack waits, or else in a queued task (`runSubmit`). Every step checks the person and their
 * access again. Submitting twice starts one approval, because `startFromForm` derives its ID from the modal's.
 */
export function createRequestForm(services: ApprovalServices) {
  const { clock, log, queue, connections, clientOf, correlation } = services;

  async function loadClient({ team }: SlackOrigin): Promise<SlackClient | undefined> {
    const connection = await connections.findByTeam(team);
    if (connection === undefined) log.warn('slack-task-dropped', { reason: 'not-connected' });
    return connection && clientOf(connection);
  }

  async function logAndExplain(error: unknown): Promise<string> {
    if (!(error instanceof NotConnectedError)) log.error('command-failed', describeError(error));
    const paused = await createPauseTexts(services).refusal();
    return paused ?? failureText(error, 'Try again in a minute.', correlation);
  }

  /** Queues the task again if the error asks for a short wait. Returns false if the person has to be told instead. */
  async function retryLater<T extends { waits?: number }>(
    error: unknown,
    task: T,
    toBody: (next: T) => CommandTask,
  ): Promise<boolean> {
    if (!(error instanceof TransientError) || error instanceof PausedError || error.retryAfterMs === undefined)
      return false;
    const seconds = taskDelaySeconds(error, 0);
    const waits = (task.waits ?? 0) + 1;
    if (seconds > MAX_WAIT_SECONDS || waits > MAX_WAITS) return false;
    await queue.push('commands', toBody({ ...task, waits }), seconds);
    return true;
  }

  /** Returns false if the modal was closed, or has changed since `hash`. */
  async function updateModal(client: SlackClient, view: FormToFill['view'], content: ModalView): Promise<boolean> {
    try {
      await client.updateView(view, content);
      return true;
    } catch (error) {
      if (!isGone(error)) throw error;
      log.info('modal-gone', describeError(error));
      return false;
    }
  }

  async function runFill(task: FormToFill): Promise<void> {
    const client = await loadClient(task.sender);
    if (client === undefined) return;
    const content = await buildFormView(client, task).catch(async (error: unknown) => {
      if (await retryLater(error, task, (next) => fillRequestTask.of({ ...next, type: 'fill-request' })))
        return undefined;
      const failure = await logAndExplain(error);
      return task.before === undefined ? textView(REQUEST_TITLE, failure) : viewAfter(err({ failure }), task.before);
    });
    if (content !== undefined) await updateModal(client, task.view, content);
  }

  async function buildFormView(client: SlackClient, { sender, reference, before }: FormToFill): Promise<ModalView> {
    const draft = { ...before?.state.kept, ...before?.draft };
    const admitted = await admit(services, sender, reference);
    if (!admitted.ok) return textView(REQUEST_TITLE, admitted.error, noteIn(draft));
    const reader = { ...admitted.value, timeZone: async () => (await client.fetchUser(sender.user))?.timeZone };
    const content = await loadContent(services, reader, before && selectedDefinitionId(before));
    if (content === undefined) return textView(REQUEST_TITLE, NOTHING_OFFERED, noteIn(draft));

    const { kind, id } = admitted.value.state.subject;
    const state = { subject: { kind, id }, definitionId: content.selected?.id ?? DIRECT, kept: inputsToKeep(draft) };
    const lookup = { team: sender.team, until: clock.now() + LOOKUP_MS };
    // The form still works without the chosen people's absences.
    const steps = (await unlessTransient(dryRunChosenSteps(lookup, reader, state.definitionId, draft))) ?? [];
    return formView(
      formBlocks({
        ...content,
        isRepeat: repeatsOpenRequest(content, steps),
        absences: await describeAbsences(services, steps, reader),
      }),
      state,
      content.selected === undefined ? await withProposedDueDate(draft, reader.timeZone) : draft,
    );
  }

  /** A date that the person has cleared is an entry too, so it stays cleared. */
  async function withProposedDueDate(
    draft: SlackRequestDraft,
    fetchTimeZone: () => Promise<string | undefined>,
  ): Promise<SlackRequestDraft> {
    if (FIELD.dueOn in draft) return draft;
    const date = proposedDueDate(clock.now(), firstKnownZone(await fetchTimeZone()) ?? 'UTC');
    return { ...draft, [FIELD.dueOn]: { chosen: [], date } };
  }

  /** The steps with the people chosen so far. Invalid choices are reported when the form is submitted. */
  async function dryRunChosenSteps(
    lookup: ChosenLookup,
    admitted: AccessibleSubject,
    definitionId: string,
    draft: SlackRequestDraft,
  ): Promise<readonly DryRunStep[]> {
    const picked = chosenIn(draft).filter(({ users }) => users.length > 0);
    if (picked.length === 0) return [];
    const chosen = await inSequence(picked, async ({ step, users }) => {
      const found = await resolveChosenAccounts(services, lookup, users);
      return { step, people: found.ok ? found.value : [] };
    });
    const checked = await checkRequest(services, {
      ...admitted,
      input: { definitionId: toDefinitionId(definitionId), chosen },
    });
    if (!checked.ok) return [];
    return (await services.dryRun(checked.value.definition, admitted.state, admitted.requester, checked.value.choices))
      .steps;
  }

  /** If the queue is full, fills the form right away. */
  async function queueFill(task: FormToFill): Promise<void> {
    try {
      await queue.push('commands', fillRequestTask.of({ type: 'fill-request', ...task }));
    } catch (error) {
      log.warn('follow-up-not-queued', { task: 'fill-request', ...describeError(error) });
      await runFill(task);
    }
  }

  async function respond(submission: FormSubmission, deadline: Instant): Promise<SlackAnswer> {
    const form = toForm(submission);
    const client = form && (await loadClient(form.sender));
    if (form === undefined || client === undefined) return answer(200);
    if (submission.kind === 'form-change') return refill(form, submission.hash);
    if (selectedDefinitionId(form) !== form.state.definitionId) return refuseUntilRefilled(form);
    const outcome = await retryOrExplain(form, startOrQueue(client, form, deadline));
    return outcome === 'queued' ? update(textView(REQUEST_TITLE, SENDING)) : answerWith(outcome, form);
  }

  async function refill(form: SubmittedForm, hash?: string): Promise<SlackAnswer> {
    await queueFill({ sender: form.sender, view: { ...form.view, hash }, reference: form.state.subject, before: form });
    return answer(200);
  }

  /** The person has chosen another definition, and hasn't seen its steps yet. */
  async function refuseUntilRefilled(form: SubmittedForm): Promise<SlackAnswer> {
    await refill(form);
    const changed = hasField(form.blocks, FIELD.definition) ? FIELD.definition : FIELD.mode;
    return errorsAnswer({ [changed]: 'The form is still loading. Check it, then try again.' });
  }

  /** Slack waits only three seconds, so the queue takes over if the lookups aren't done by the deadline. */
  async function startOrQueue(
    client: SlackClient,
    form: SubmittedForm,
    deadline: Instant,
  ): Promise<Outcome | 'queued'> {
    const leftMs = deadline - clock.now();
    // After a timeout, `prepare` runs on, and its outcome is ignored. It starts nothing, and the task repeats it.
    const prepared = leftMs > 0 ? await withTimeout(leftMs, prepare(services, client, form, deadline)) : undefined;
    if (prepared?.ok === false) return prepared;
    if (prepared !== undefined && clock.now() < deadline) return startFromForm(services, prepared.value, form);
    await queue.push('commands', submitRequestTask.of({ type: 'submit-request', ...form }));
    return 'queued';
  }

  const retryOrExplain = (form: SubmittedForm, work: Promise<Outcome | 'queued'>): Promise<Outcome | 'queued'> =>
    work.catch(async (error: unknown) => {
      const isQueued = await retryLater(error, form, (next) =>
        submitRequestTask.of({ ...next, type: 'submit-request' }),
      );
      return isQueued ? 'queued' : err({ failure: await logAndExplain(error) });
    });

  async function runSubmit(form: SubmittedForm): Promise<void> {
    const client = await loadClient(form.sender);
    if (client === undefined) return;
    const outcome = await retryOrExplain(
      form,
      prepare(services, client, form, clock.now() + LOOKUP_MS).then((found) =>
        found.ok ? startFromForm(services, found.value, form) : found,
      ),
    );
    if (outcome === 'queued') return;
    const isShown = await updateModal(client, form.view, viewAfter(outcome, form));
    if (isShown || outcome.ok) return;
    // A person who has closed the modal would otherwise assume that the request was made.
    const text = `${'failure' in outcome.error ? UNCONFIRMED : REFUSED} ${reasonOf(outcome.error)}`;
    const to = addressOf(form.sender);
    await createEnqueue(services)({
      type: 'refusal',
      id: `request:${form.view.id}`,
      to,
      text,
      written: noteIn(form.draft),
    });
  }

  const forBridge: RequestForm = {
    fill: (sender, view, reference) => queueFill({ sender, view, reference }),
    respond: (submission, deadline) => chargeTo('approvals', () => respond(submission, deadline)),
  };
  return { ...forBridge, runFill, runSubmit };
}

function toForm(submission: FormSubmission): SubmittedForm | undefined {
  const { viewId: id, token, blocks, entries } = submission;
  const draft = Object.fromEntries(entries);
  return submittedForm.safeParse({ sender: submission, view: { id }, state: parseJson(token), blocks, draft }).data;
}

/** The ID of the definition that matches the person's choices. */
function selectedDefinitionId({ state, draft }: SubmittedForm): string {
  const mode = draft[FIELD.mode]?.chosen[0];
  if (mode === MODE.people) return DIRECT;
  return draft[FIELD.definition]?.chosen[0] ?? (mode === MODE.definition ? ANY_DEFINITION : state.definitionId);
}

const noteIn = (draft: SlackRequestDraft): string | undefined => draft[FIELD.note]?.text;

/**
 * The inputs of a direct request, which are saved in the form's state. Switching to a definition removes them from the
 * form, and Slack would forget their values.
 */
const inputsToKeep = (draft: SlackRequestDraft): SlackRequestDraft =>
  Object.fromEntries(
    Object.entries(draft).filter(([field]) => [chosenField(0), FIELD.mustApprove, FIELD.dueOn].includes(field)),
  );

const update = (view: ModalView): SlackAnswer => jsonAnswer({ response_action: 'update', view });

/** Lets Slack mark the fields itself, unless the form shows earlier problems, which only an update removes. */
function answerWith(outcome: Outcome, form: SubmittedForm): SlackAnswer {
  const faults = !outcome.ok && 'faults' in outcome.error ? outcome.error.faults : undefined;
  const canMark = faults !== undefined && Object.keys(faults).every((field) => hasField(form.blocks, field));
  return canMark && !form.blocks.some(isProblem) ? errorsAnswer(faults) : update(viewAfter(outcome, form));
}

function viewAfter(outcome: Outcome, { blocks, state, draft }: SubmittedForm): ModalView {
  if (outcome.ok) return textView(REQUEST_TITLE, outcome.value);
  const { error } = outcome;
  return 'closed' in error
    ? textView(REQUEST_TITLE, error.closed, noteIn(draft))
    : formView(blocks, state, draft, error);
}

function reasonOf(error: Extract<Outcome, { ok: false }>['error']): string {
  if ('faults' in error) return escapeMrkdwn(Object.values(error.faults).join(' '));
  return 'closed' in error ? error.closed : error.failure;
}
