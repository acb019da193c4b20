import type {
  ApiView,
  AttentionEntry,
  ChannelUseView,
  MailView,
  MechanismPolicy,
  NotificationView,
  PeopleAttention,
  RetentionView,
  ServiceView,
  SiteCheckRow,
  SlackView,
  UnmatchedNamesView,
  WebhookView,
} from '../../../../../src/app/contract';
import { DAY_MS } from '../../../../../src/base/shared/durations';
import { to } from '../../frame/destinations';
import { healthTexts } from '../../texts/health';
import { siteCheckTexts } from '../../texts/site-check';
import { webhooksTexts } from '../../texts/webhooks';
import { formatDate } from '../../ui/dates';
import { stuckItems, unconfirmedItems, withoutAccessItems } from './approval-items';
import type { AttentionItem } from './attention-item';
import { type ClosedSpaces, closedSpacesItem } from './closed-spaces';
import { inactiveItems, withoutSlackItems } from './people-items';

const texts = healthTexts.findings;

/** The results of the health checks. A member is undefined if it could not be loaded. */
export type Findings = {
  services?: readonly ServiceView[];
  /** The services that are down, apart from the one that the verdict is about. */
  outages?: readonly ServiceView[];
  /** The open requests that were emailed since `from`, because their post failed. */
  emailed?: { from: number; count: number; hasMore: boolean };
  stuck?: readonly AttentionEntry[];
  shutOut?: readonly AttentionEntry[];
  people?: PeopleAttention;
  slack?: Pick<SlackView, 'connections' | 'warnings'>;
  mechanism?: Pick<MechanismPolicy, 'usual'>;
  channels?: readonly ChannelUseView[];
  closedSpaces?: readonly ClosedSpaces[];
  mail?: MailView;
  siteChecks?: readonly SiteCheckRow[];
  missingPermissions?: readonly string[];
  webhooks?: readonly WebhookView[];
  names?: readonly UnmatchedNamesView[];
  retention?: RetentionView;
  api?: Pick<ApiView, 'tokens'>;
  /** The first page of undelivered notifications, newest first. */
  dead?: readonly NotificationView[];
};

const NO_PEOPLE: PeopleAttention = { inactive: [], withoutSlack: [], isCut: false };
const MAX_SECRET_AGE_MS = 90 * DAY_MS;
const EXPIRY_NOTICE_MS = 14 * DAY_MS;
export const RECENT_MS = 7 * DAY_MS;

/** Lists the red items first. */
export const toItems = (findings: Findings, now: number, nameOf: (id: string) => string): AttentionItem[] =>
  itemsByImpact(findings, now, nameOf).sort((one, other) => Number(other.tone === 'bad') - Number(one.tone === 'bad'));

/** Sorts the items with the widest impact first, and individual approvals last. */
const itemsByImpact = (
  {
    services = [],
    outages = [],
    emailed,
    siteChecks = [],
    missingPermissions = [],
    stuck = [],
    shutOut = [],
    people = NO_PEOPLE,
    slack,
    mechanism,
    channels = [],
    closedSpaces = [],
    webhooks = [],
    names = [],
    mail,
    api,
    retention,
    dead = [],
  }: Findings,
  now: number,
  nameOf: (id: string) => string,
): AttentionItem[] => [
  ...outages.flatMap(outageItems),
  ...services.flatMap(refusalItems),
  ...(canSendToSlack(services) ? emailedItems(emailed) : []),
  ...siteChecks.flatMap(failedCheckItems),
  ...missingPermissions.filter((name) => !namesPermission(siteChecks, name)).map(permissionItem),
  ...(slack === undefined ? [] : slackItems(slack, mechanism)),
  ...channels.filter(({ isConfirmed, isShadow }) => !isConfirmed && !isShadow).map(channelItem),
  ...closedSpaces.map(closedSpacesItem),
  ...(mail === undefined ? [] : mailItems(mail, now)),
  ...webhooks.flatMap(webhookItems),
  ...webhooks.flatMap(missedEventItems),
  ...names.flatMap(lostApprovalItems),
  ...names.filter(({ id }) => !isStoppedBy(people, id)).flatMap(definitionProblemItems),
  ...names.filter(({ unmatched }) => unmatched.length > 0).map(unmatchedNamesItem),
  ...names.flatMap(fieldItems),
  ...dead.flatMap(wrongMarkItems),
  ...undeliveredItems(dead, now, nameOf),
  ...inactiveItems(people),
  ...withoutSlackItems(people.withoutSlack),
  ...failedChangeItems(dead),
  ...(api?.tokens ?? []).flatMap((token) => orphanedTokenItem(token, now) ?? expiryItems(token, now)),
  ...(retention === undefined ? [] : retentionItems(retention)),
  ...withoutAccessItems(
    shutOut,
    people.inactive.map(({ accountId }) => accountId),
    nameOf,
  ),
  ...unconfirmedItems(shutOut, missingPermissions.length > 0, nameOf),
  ...stuckItems(stuck.filter(({ approvalId }) => !isStoppedBy(people, approvalId))),
];

/** When a person has left, their row covers the approvals and definitions that stopped because of them. */
const isStoppedBy = ({ inactive }: PeopleAttention, id: string): boolean =>
  inactive.some(({ stopped }) => stopped.includes(id));

function outageItems({ service, outage }: ServiceView): AttentionItem[] {
  if (outage === undefined) return [];
  const link = { route: 'history/messages/status=failed', label: texts.openHistory };
  return [
    { tone: 'warning', id: `outage ${service}`, title: outage.title, since: outage.since, text: outage.remedy, link },
  ];
}

const canSendToSlack = (services: readonly ServiceView[]): boolean =>
  services.some(({ service, state }) => service === 'slack' && state !== 'not-set-up' && state !== 'down');

function emailedItems(emailed: Findings['emailed']): AttentionItem[] {
  if (emailed === undefined || emailed.count === 0) return [];
  const { stillOpen, sendAgain } = healthTexts.services;
  return [
    {
      tone: 'warning',
      id: 'emailed',
      title: stillOpen(emailed.count, emailed.hasMore),
      text: sendAgain,
      emailedFrom: emailed.from,
    },
  ];
}

const refusalItems = ({ refusals = [] }: ServiceView): AttentionItem[] =>
  refusals.map(({ team, code, title, since, remedy, quote = '' }) => ({
    tone: 'warning',
    id: `refusal ${team} ${code}`,
    title,
    context: code,
    since,
    text: `${remedy} ${quote}`,
    link: { route: 'history/messages/status=failed', label: texts.openHistory },
    refusal: { team, code },
  }));

function failedCheckItems(check: SiteCheckRow): AttentionItem[] {
  if (check.status !== 'failed') return [];
  const { id, title, effect: text, remedy } = check;
  const link = { route: 'health/site-check', label: siteCheckTexts.open };
  return [{ tone: 'warning', id: `site check ${id}`, title: siteCheckTexts.failedNamed(title), text, remedy, link }];
}

/** One cause gets one row. */
const namesPermission = (checks: readonly SiteCheckRow[], name: string): boolean =>
  checks.some((check) => check.status === 'failed' && check.remedy.includes(name));

const permissionItem = (name: string): AttentionItem => ({
  tone: 'warning',
  id: `permission ${name}`,
  title: texts.lacksPermission(name),
  text: texts.accessUnknown,
  remedy: texts.grantPermission,
});

function slackItems(
  { connections, warnings }: NonNullable<Findings['slack']>,
  mechanism: Findings['mechanism'],
): AttentionItem[] {
  const link = { route: 'slack', label: texts.openSlack } as const;
  if (connections.length === 0) {
    if (mechanism?.usual === 'email') return [];
    const text = texts.noWorkspace;
    return [
      {
        tone: 'warning',
        id: 'slack',
        title: texts.slack,
        text,
        remedy: texts.connectSlack,
        link: { route: 'get-started', label: texts.setUpSlack },
      },
    ];
  }
  return warnings.map(({ about, needsAuthorization, ...warning }) => ({
    ...warning,
    tone: 'warning',
    id: `slack ${about} ${warning.text}`,
    title: about,
    link: needsAuthorization ? { ...link, label: texts.authorize } : link,
  }));
}

const channelItem = ({ teamId, id, name, workspace }: ChannelUseView): AttentionItem => ({
  tone: 'warning',
  id: `channel ${teamId} ${id}`,
  title: `#${name}`,
  context: workspace,
  text: texts.unconfirmed,
  remedy: texts.confirmChannel,
  link: { route: 'changes/switches', label: texts.openSwitches },
});

function mailItems(mail: MailView, now: number): AttentionItem[] {
  const item = {
    tone: 'warning',
    id: 'mail',
    title: texts.mail,
    link: { route: 'slack', label: texts.openMail },
  } as const;
  if (mail.configured) {
    if (now - mail.changedAt < MAX_SECRET_AGE_MS) return [];
    const remedy = texts.replaceKey;
    return [{ ...item, since: mail.changedAt, text: texts.oldKey, remedy }];
  }
  const { neededBy = [] } = mail;
  if (neededBy.length === 0) return [];
  const text = texts.mailNeeded(neededBy);
  return [{ ...item, text, remedy: texts.chooseMail }];
}

function undeliveredItems(
  dead: readonly NotificationView[],
  now: number,
  nameOf: (id: string) => string,
): AttentionItem[] {
  const recent = dead.filter(
    ({ createdAt, recipient, isCopy, isDismissed, isOutdated }) =>
      recipient !== undefined && !isCopy && !isDismissed && !isOutdated && now - createdAt < RECENT_MS,
  );
  if (recent.length === 0) return [];
  const people = [...new Set(recent.flatMap(({ recipient }) => recipient ?? []))].map(nameOf);
  const [subject = '', ...others] = new Set(recent.map((each) => each.subject));
  const text = texts.missedBy(people, recent.length, others.length === 0 ? subject : '');
  const link = { route: 'history/messages/status=dead', label: texts.openFailed };
  return [{ tone: 'bad', id: 'undelivered', title: texts.undelivered(recent.length), text, link }];
}

/** Dismissing the failure doesn't hide this, because people still rely on the mark. */
function wrongMarkItems({ key, subject, definitionName, wrongMark, reason }: NotificationView): AttentionItem[] {
  if (wrongMark === undefined) return [];
  const link = { route: 'history/messages/status=dead', label: texts.openHistory };
  const [title, text] = [texts.stillMarked(subject), texts.notTakenBack(wrongMark, reason)];
  return [
    { tone: 'warning', id: `wrong mark ${key}`, title, context: definitionName, text, remedy: texts.fixForMark, link },
  ];
}

const CHANGES: readonly NotificationView['kind'][] = ['effect', 'outcome-comment', 'state-property'];

/** One row for each cause. It has no age limit, because the work item or page stays wrong until someone acts. */
function failedChangeItems(dead: readonly NotificationView[]): AttentionItem[] {
  const failed = dead.filter(
    ({ kind, isDismissed, wrongMark }) => CHANGES.includes(kind) && !isDismissed && !wrongMark,
  );
  return [...new Set(failed.map(({ reason }) => reason))].map((cause) => ({
    tone: 'warning',
    id: `failed change ${cause}`,
    title: texts.failedChanges(failed.filter(({ reason }) => reason === cause).length),
    text: cause ?? '',
    remedy: texts.retryOrDismiss,
    link: { route: 'history/messages/status=dead', label: texts.openHistory },
  }));
}

function webhookItems({ id, name, isPaused, failure }: WebhookView): AttentionItem[] {
  if (failure === undefined || isPaused) return [];
  const { title, open } = webhooksTexts.health;
  return [
    {
      tone: 'warning',
      id,
      title: title(name),
      since: failure.since,
      text: failure.reason,
      link: { route: 'automation/webhooks', label: open },
    },
  ];
}

function missedEventItems({ id, name, missed }: WebhookView): AttentionItem[] {
  if (missed === undefined) return [];
  return [
    {
      tone: 'warning',
      id: `missed events ${id}`,
      title: webhooksTexts.health.missed(name, missed),
      text: missed.reason,
      remedy: webhooksTexts.resendOrDismiss,
      link: {
        route: to.history('messages', { type: 'webhook', status: 'dead' }).route,
        label: webhooksTexts.showMissed,
      },
    },
  ];
}

function unmatchedNamesItem({ kind, id, name, unmatched }: UnmatchedNamesView): AttentionItem {
  const { title, open } = texts.unmatchedIn[kind];
  const sentences = (['jira', 'confluence'] as const).flatMap((product) => {
    const own = unmatched.filter(({ field }) => (field === 'space') === (product === 'confluence'));
    const values = own.map(({ field, name: value, fieldName }) =>
      texts.namedValue(texts.valueKinds[field], value, fieldName),
    );
    return values.length === 0 ? [] : [texts.unmatched(values, product)];
  });
  return {
    tone: 'warning',
    id: `names ${kind} ${id}`,
    title: title(name),
    text: sentences.join(' '),
    remedy: [
      ...new Set(
        unmatched.map(({ field }) =>
          field === 'project' || field === 'space' ? texts.correctSpaces : texts.correctNames,
        ),
      ),
    ].join(' '),
    link: { route: (kind === 'definition' ? to.definition(id) : to.routing(name)).route, label: open },
  };
}

function fieldItems({ kind, id, name, fields }: UnmatchedNamesView): AttentionItem[] {
  if (fields === undefined) return [];
  const { fieldTitle, open } = texts.unmatchedIn[kind];
  const { route } = kind === 'definition' ? to.definition(id) : to.routing(name);
  return [
    {
      tone: 'warning',
      id: `fields ${kind} ${id}`,
      title: fieldTitle(name),
      text: fields.join(' '),
      link: { route, label: open },
    },
  ];
}

function definitionProblemItems({ id, name, problem }: UnmatchedNamesView): AttentionItem[] {
  if (problem === undefined) return [];
  const { open } = texts.unmatchedIn.definition;
  return [
    {
      tone: 'warning',
      id: `definition ${id}`,
      title: texts.definition(name),
      text: problem,
      link: { route: to.definition(id).route, label: open },
    },
  ];
}

const lostApprovalItems = ({ id, name: key, lostApprovals = [] }: UnmatchedNamesView): AttentionItem[] =>
  lostApprovals.map(({ name }, index) => ({
    tone: 'warning',
    id: `lost approval ${id} ${index}`,
    title: texts.lostApproval.title(key),
    text: texts.lostApproval.text(name, key),
    remedy: texts.lostApproval.remedy(name),
    link: { route: to.routing(key).route, label: texts.unmatchedIn.routing.open },
  }));

function retentionItems({ days, startsAt, hasBacklog }: RetentionView): AttentionItem[] {
  if (startsAt === undefined || !hasBacklog) return [];
  const link = { route: 'history', label: texts.openHistory };
  return [
    {
      tone: 'warning',
      id: 'retention',
      title: texts.deletionStarts(formatDate(startsAt)),
      text: texts.deletion(days),
      link,
    },
  ];
}

function orphanedTokenItem(
  { id, name, isOrphaned, isStopped, expiresAt }: ApiView['tokens'][number],
  now: number,
): AttentionItem | undefined {
  if (!isOrphaned || expiresAt <= now) return undefined;
  const link = { route: 'automation', label: texts.openApi };
  const title = (isStopped ? texts.tokenStopped : texts.tokenOrphaned)(name);
  return { tone: 'warning', id: `token ${id}`, title, text: texts.renewToken, link };
}

function expiryItems({ id, name, expiresAt }: ApiView['tokens'][number], now: number): AttentionItem[] {
  if (Math.abs(expiresAt - now) > EXPIRY_NOTICE_MS) return [];
  const title = (expiresAt > now ? texts.tokenExpires : texts.tokenExpired)(name, formatDate(expiresAt));
  return [
    {
      tone: 'warning',
      id: `token ${id}`,
      title,
      text: texts.renewToken,
      link: { route: 'automation', label: texts.openApi },
    },
  ];
}
