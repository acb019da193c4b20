import { type Instant, toDefinitionId } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import type { SlackClient } from '../../../clients/slack/client';
import { escapeUrl } from '../../../messaging/blocks/elements';
import { escapeMrkdwn } from '../../../messaging/blocks/limits';
import type { FormFaults } from '../../../messaging/bridge/views';
import { isDirect, MUST_APPROVE } from '../../core/direct';
import { BY_RULE } from '../../notify/words/status';
import { checkRequest, type RequestInput, type RequestRefusal, requestApproval } from '../../process/request';
import type { ApprovalServices } from '../../services';
import { type AccessibleSubject, admit, resolveChosenAccounts } from './checks';
import { fetchNameLookup, namesText, subjectHeadingOf } from './content';
import type { SlackRequestDraft, SubmittedForm } from './tasks';
import { chosenField, FIELD } from './view';

/** `closed` is mrkdwn that replaces the form, because nothing that the person could enter would help. */
export type RequestFormRefusal = { readonly closed: string } | { readonly faults: FormFaults };

type PreparedRequest = AccessibleSubject & { readonly input: RequestInput };

type Client = Pick<SlackClient, 'fetchUser'>;

/** Makes every lookup that a start needs. It starts nothing, so the caller may stop waiting for it. */
export async function prepare(
  services: ApprovalServices,
  client: Client,
  { sender, state: shown, draft }: SubmittedForm,
  until: Instant,
): Promise<Result<PreparedRequest, RequestFormRefusal>> {
  const admitted = await admit(services, sender, shown.subject);
  if (!admitted.ok) return err({ closed: admitted.error });

  const chosen: { step: number; people: readonly string[] }[] = [];
  const faults: Record<string, string> = {};
  for (const { step, users } of chosenIn(draft)) {
    const found = await resolveChosenAccounts(services, { team: sender.team, until }, users);
    if (found.ok) chosen.push({ step, people: found.value });
    else faults[chosenField(step)] = found.error;
  }
  const dueOn = draft[FIELD.dueOn]?.date;
  const input = {
    definitionId: toDefinitionId(shown.definitionId),
    chosen,
    note: draft[FIELD.note]?.text,
    mustApprove: MUST_APPROVE.find((each) => each === draft[FIELD.mustApprove]?.chosen[0]),
    dueOn,
    timeZone: dueOn && (await client.fetchUser(sender.user))?.timeZone,
  };
  const prepared = { ...admitted.value, input };
  // This caches the chosen accounts for the start, and lets the form show all of its problems at once.
  const checked = await checkRequest(services, prepared);
  if (Object.keys(faults).length === 0) return ok(prepared);
  return err({ faults: { ...toFaults(checked.ok ? checked.value.refusals : [checked.error]), ...faults } });
}

/** The Slack users chosen for each step, from the fields named `chosen.<step>`. */
export const chosenIn = (draft: SlackRequestDraft): readonly { step: number; users: readonly string[] }[] =>
  Object.entries(draft).flatMap(([field, { chosen: users }]) => {
    const step = Number(field.split('.')[1]);
    return field === chosenField(step) ? [{ step, users }] : [];
  });

const toFaults = (refusals: readonly RequestRefusal[]): FormFaults =>
  Object.fromEntries(refusals.map(({ field, message }) => [field, message]));

/** Returns the confirmation, in mrkdwn. The modal identifies the request, so submitting it again starts nothing new. */
export async function startFromForm(
  services: ApprovalServices,
  prepared: PreparedRequest,
  { sender, view }: SubmittedForm,
): Promise<Result<string, RequestFormRefusal>> {
  const begun = await requestApproval(services, { ...prepared, requestId: `slack:${sender.team}:${view.id}` });
  if (!begun.ok) return err({ faults: toFaults(begun.error) });

  const { definition, subject, chosen = [], byRule } = begun.value.state;
  const name = escapeMrkdwn(subjectHeadingOf(prepared.state), 200).replaceAll('|', '¦');
  const link = `<${escapeUrl(subject.url)}|${name}>`;
  if (byRule) return ok(`${BY_RULE}: ${link}\nNo one was asked.`);
  const people = chosen.flatMap((each) => each.people);
  const next = isDirect(definition)
    ? `Baton is asking ${namesText(people, await fetchNameLookup(services, people))}`
    : `Baton has started “${definition.name}”`;
  return ok(`Approval requested: ${link}\n${escapeMrkdwn(next)}, and will tell you the outcome.`);
}
