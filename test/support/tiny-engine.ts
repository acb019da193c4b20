import * as z from 'zod/mini';
import type { Ports } from '../../src/base/ports';
import { toEntry as toAuditEntry } from '../../src/base/runtime/audit';
import {
  type Codec,
  type CommandId,
  createRecords,
  oldestPendingAt,
  type StoredRecord,
} from '../../src/base/runtime/record';
import { createRelay } from '../../src/base/runtime/relay';
import { answered, refused as refusedCall } from '../../src/base/shared/answer';
import { type AccountId, type Instant, type PersonId, toAccountId, toPersonId } from '../../src/base/shared/brand';
import { entryOf } from '../../src/base/shared/parse';
import { err, ok, type Result } from '../../src/base/shared/result';
import { NEVER } from '../../src/base/time/instant';
import { document, paragraph, text } from '../../src/clients/atlassian/adf';
import { call } from '../../src/features/call';
import type { Engine, EngineRecordType } from '../../src/features/engine';
import type { Services } from '../../src/features/module';
import { actions, label, section } from '../../src/messaging/blocks/elements';
import { renderNote } from '../../src/messaging/blocks/render';
import {
  type ButtonTable,
  type ClickOutcome,
  COMMAND,
  type CommandSource,
  opensForm,
  partToken,
  type RefusedClick,
  type SlackClicks,
  type SlackRecord,
  slackButtons,
} from '../../src/messaging/bridge/engine';
import { input, title } from '../../src/messaging/bridge/views';
import { refusedBy } from '../../src/messaging/bridge/words';
import type { InboxCandidate, InboxEntries, OpenItem, OpenTask } from '../../src/messaging/core/inbox';
import type { NotificationPlan, Notifier, Snapshot } from '../../src/messaging/core/notifier';
import type { RecordHistory } from '../../src/messaging/delivery/describe';
import type { Subject } from '../../src/site/subjects/core/model';
import type { Viewer } from '../../src/site/subjects/viewer';

/**
 * The smallest possible complete engine: one person asks another to run an errand, and the runner finishes or declines
 * it. The app sees only `errands`, at the end of this file.
 */
type Errand = {
  readonly subject: Subject;
  /** A description of the errand. */
  readonly name: string;
  readonly requester: AccountId;
  readonly runner: AccountId;
  readonly askedAt: Instant;
  readonly status: 'open' | 'done' | 'declined';
  readonly closedAt?: Instant;
  readonly reason?: string;
  readonly reminders: number;
};

type ErrandEvent = { readonly type: 'errand.asked' | 'errand.done' | 'errand.declined' | 'errand.reminded' };

const person = z.pipe(z.string(), z.transform(toPersonId));
const command = z.discriminatedUnion('type', [
  z.object({ type: z.literal('finish'), by: person }),
  z.object({ type: z.literal('decline'), by: person, reason: z.string() }),
  z.object({ type: z.literal('remind'), by: person }),
]);
type ErrandCommand = z.output<typeof command>;
type Refusal = 'errand-over' | 'not-the-runner' | 'not-the-requester' | 'reason-missing';

function decide(
  errand: Errand,
  what: ErrandCommand,
  at: Instant,
): Result<{ next: Errand; events: ErrandEvent[] }, Refusal> {
  if (errand.status !== 'open') return err('errand-over');
  if (what.type === 'remind') {
    if (what.by !== errand.requester) return err('not-the-requester');
    return ok({ next: { ...errand, reminders: errand.reminders + 1 }, events: [{ type: 'errand.reminded' }] });
  }
  if (what.by !== errand.runner) return err('not-the-runner');
  if (what.type === 'finish')
    return ok({ next: { ...errand, status: 'done', closedAt: at }, events: [{ type: 'errand.done' }] });
  const { reason } = what;
  if (reason.trim() === '') return err('reason-missing');
  return ok({ next: { ...errand, status: 'declined', closedAt: at, reason }, events: [{ type: 'errand.declined' }] });
}

const REFUSED: Record<Refusal, string> = {
  'errand-over': 'This errand is over.',
  'not-the-runner': 'This errand is not yours.',
  'not-the-requester': 'You did not ask for this errand.',
  'reason-missing': 'Say why.',
};

const DONE: Record<ErrandCommand['type'], string> = {
  finish: 'You did',
  decline: 'You declined',
  remind: 'You reminded the runner of',
};

/** The block id of the input in the form. */
const REASON = 'reason';

const FORMS = { 'decline-errand': { title: 'Decline' } };

const BUTTONS = {
  finish: { label: 'Finish', action: COMMAND },
  decline: { label: 'Decline…', action: opensForm('decline-errand') },
  // Approvals have a button with this id too.
  remind: { label: 'Remind', action: COMMAND },
} satisfies ButtonTable<keyof typeof FORMS>;
type ButtonId = keyof typeof BUTTONS;

const COMMANDS: Record<CommandSource<typeof BUTTONS, typeof FORMS>, (by: PersonId, reason: string) => ErrandCommand> = {
  finish: (by) => ({ type: 'finish', by }),
  remind: (by) => ({ type: 'remind', by }),
  'decline-errand': (by, reason) => ({ type: 'decline', by, reason }),
};

export const errandButtons = slackButtons('errand-', BUTTONS, FORMS);

/** A real engine adds an entity to the manifest. This one borrows an entity whose outboxes the sweep searches. */
export const ERRAND_ENTITY = 'schedule';

type StoredErrand = StoredRecord<Errand, ErrandEvent>;

const codec: Codec<Errand, ErrandEvent> = {
  entity: ERRAND_ENTITY,
  parse(value) {
    const { version, data } = value as { version: number; data: StoredErrand };
    return { ...data, version };
  },
  write: (stored) => ({ dueAt: NEVER, owedSince: oldestPendingAt(stored), data: stored }),
};

export function createErrands({ store, clock, queue }: Pick<Ports, 'store' | 'clock' | 'queue'>) {
  const records = createRecords({ store, clock, codec });

  async function ask(id: string, errand: Pick<Errand, 'subject' | 'name' | 'requester' | 'runner'>): Promise<void> {
    const next: Errand = { ...errand, askedAt: clock.now(), status: 'open', reminders: 0 };
    await records.create(id, { id, correlation: id }, { next, events: [{ type: 'errand.asked' }] });
    await queue.push('relay', { id });
  }

  const load = async (id: string): Promise<Errand | undefined> => (await records.load(id))?.state;

  async function execute(
    id: string,
    what: ErrandCommand,
    by: CommandId,
    options: { attempts?: number; current?: StoredErrand } = {},
  ): Promise<ClickOutcome> {
    const applied = await records.change(id, by, (errand, { at }) => decide(errand, what, at), options);
    if (applied === undefined) return err(refused('errand-over'));
    if (!applied.ok) return err(refused(applied.error, what.type === 'decline' ? what.reason : undefined));
    await queue.push('relay', { id });
    const { name, requester } = applied.value.stored.state;
    return ok({
      text: (nameOf) => `${DONE[what.type]} “${name}” for ${nameOf(requester)}.`,
    });
  }

  function toRecord(stored: StoredErrand): SlackRecord {
    const { id, state } = stored;
    return {
      id,
      accountsAsked: () => [state.runner],
      commandFor({ action, by, entries }) {
        const what = entryOf(COMMANDS, action)?.(by, entries?.get(REASON)?.text ?? '');
        if (what === undefined) return err(refusedBy('message-unknown'));
        return ok({
          what,
          run: (command, attempts) => execute(id, what, command, { attempts, current: stored }),
        });
      },
      buildForm: async () =>
        state.status === 'open'
          ? ok({
              type: 'modal',
              title: title('Decline'),
              submit: label('Decline'),
              blocks: [section(state.name), input(REASON, 'Why?', { type: 'plain_text_input', action_id: REASON })],
            })
          : err(refused('errand-over')),
    };
  }

  async function inbox(account: AccountId): Promise<InboxEntries> {
    const { rows } = await store.query({
      entity: ERRAND_ENTITY,
      index: 'by-key',
      prefix: errandButtons.prefix,
      limit: 100,
    });
    const open = rows
      .map(({ value }) => records.parse(value))
      .flatMap(({ id, state }) => (state.status === 'open' ? [{ id, ...state }] : []));
    return {
      tasks: open
        .filter(({ runner }) => runner === account)
        .map(
          ({ requester, askedAt, ...errand }): OpenTask => ({
            ...toItem(errand, ['finish', 'decline']),
            requester,
            since: askedAt,
            lines: [(nameOf) => `${nameOf(requester)} counts on you.`],
          }),
        )
        .map(toEntry),
      requests: open
        .filter(({ requester }) => requester === account)
        .map((errand) => ({ ...toItem(errand, ['remind']), waitsForOthers: true }))
        .map(toEntry),
    };
  }

  const clicks: SlackClicks = {
    parse: (value) => toRecord(records.parse(value)),
    run: (id, what, by) => execute(id, command.parse(what), by),
  };

  return { records, ask, load, clicks, inbox };
}

const own = (services: Services) => services.once(createErrands);

async function createNotifier(services: Services): Promise<Notifier> {
  const { records } = own(services);
  const { notify } = services.delivery;
  const relay = createRelay({
    records,
    log: services.log,
    explain: ({ id }, entry) => toAuditEntry(id, entry, 'system'),
    dispatchEvents: (stored) => notify(snapshotOf(stored), planOf(stored.state)),
  });
  return {
    prepareRelay: async () => relay.run,
    async snapshot(id) {
      const stored = await records.load(id);
      return stored && snapshotOf(stored);
    },
  };
}

const createHistory = ({ load }: ReturnType<typeof own>): RecordHistory => ({
  describe: async (rows) =>
    new Map(await Promise.all(rows.map(async ({ key, record }) => [key, aboutOf(await load(record))] as const))),
});

const aboutOf = (errand: Errand | undefined) => ({
  label: 'Errand',
  definitionName: errand?.name,
  on: errand?.subject,
});

/**
 * The runner has one message, which always shows the errand's current status. The outcome is written on the subject.
 */
const planOf = ({ runner, status }: Errand): NotificationPlan => ({
  created: [
    { kind: 'request', step: 0, round: 0, recipient: runner },
    ...(status === 'open' ? [] : [{ kind: 'outcome-comment', step: 0, round: 0 } as const]),
  ],
  updated: [],
});

function snapshotOf({ id, sequence, state: errand }: StoredErrand): Snapshot {
  const { name, status, requester, runner, subject } = errand;
  const sentence = `${name}: ${status}`;
  return {
    record: id,
    sequence,
    subject,
    workingHoursFor: () => undefined,
    groupOf: (step) => (step === 0 ? { readers: new Map([[runner, 0]]), round: 0, delivery: undefined } : undefined),
    obsoleteReason: ({ kind }) => (kind === 'request' && status !== 'open' ? 'settled-before-sent' : undefined),
    isAwaited: ({ kind }) => kind === 'request' && status === 'open',
    accountsIn: () => [requester, runner],
    texts: {
      slack: async ({ row }) =>
        renderNote(sentence, { blocks: status === 'open' ? [actions(draw(['finish', 'decline'], row.key))] : [] }),
      email: async () => ({ subject: sentence, text: sentence, html: sentence }),
      mention: () => sentence,
      comment: () => document(paragraph(...text(sentence))),
      properties: async () => ({ errand: status }),
      effect: () => undefined,
    },
  };
}

const refused = (code: Refusal, written?: string): RefusedClick => ({
  code,
  text: () => REFUSED[code],
  forEveryone: code === 'errand-over',
  input: code === 'reason-missing' ? REASON : undefined,
  written,
});

const draw = (ids: readonly ButtonId[], token: string) =>
  ids.map((id) => ({ type: 'button', action_id: id, text: label(BUTTONS[id].label), value: token }) as const);

const toItem = (errand: Pick<Errand, 'subject' | 'name'> & { readonly id: string }, buttons: ButtonId[]): OpenItem => ({
  noun: { one: 'errand', many: 'errands' },
  subject: errand.subject,
  title: errand.name,
  buttons: () => draw(buttons, partToken(errand.id, 0)),
});

export const toEntry = <T extends OpenItem>(item: T): InboxCandidate<T> => ({
  subject: item.subject,
  shownWith: () => item,
});

const request = z.object({ name: z.string(), runner: z.pipe(z.string(), z.transform(toAccountId)) });

/** Requests an errand on the work item or page that the viewer has open. */
async function askFrom(services: Services, { accountId, place, siteUrl }: Viewer, given: z.output<typeof request>) {
  const shown = 'id' in place ? await services.subjects.readAsViewer(place, siteUrl) : undefined;
  if (shown === undefined) return refusedCall('Open a work item or page first.');
  const id = services.ids.next('errand');
  await own(services).ask(id, { ...given, subject: shown.subject, requester: accountId });
  return answered(id);
}

const errand: EngineRecordType = {
  // Errands provide no audit wording, so their entries are listed by event type.
  auditWords: async () => async () => () => undefined,
  prefix: errandButtons.prefix,
  entity: ERRAND_ENTITY,
  slack: { buttons: errandButtons, clicks: async (services) => own(services).clicks },
  notifier: createNotifier,
  history: async (services) => createHistory(own(services)),
  async closedAt(services, id) {
    const stored = await own(services).records.load(id);
    if (stored === undefined) return 0;
    return stored.outbox.length === 0 ? (stored.state.closedAt ?? NEVER) : NEVER;
  },
  onStaleMessage: null,
};

const none = async () => [];

export const errands = {
  records: [errand],
  usageCause: 'background',
  callPrefixes: ['errands/'],
  calls: async (services) => [
    {
      'errands/ask': call({ access: 'user', input: request, run: (given, viewer) => askFrom(services, viewer, given) }),
    },
  ],
  inbox: (services, account) => own(services).inbox(account),

  // Errands add nothing to the other features.
  firstViews: async () => ({
    panelRefs: () => [],
    openPanel: async () => ({ part: {}, content: null }),
    loadPanelSnapshot: async () => ({ content: null }),
    inbox: async () => answered({}),
    loadInboxSnapshot: async () => ({ content: null, size: 0 }),
  }),
  subjectShownBy: () => undefined,
  webApi: { scopes: [], routes: none },
  tasks: none,
  jobs: [],
  productEvents: async () => async () => ({ refs: [], handle: async () => {} }),
  approvalFacts: null,
  approvalChanges: null,
  onDelegationsChanged: async () => {},
  onSpaceArchiveChanged: async () => {},
  onAddressErased: null,
  templates: async () => ({}),
  slackExamples: async () => [],
  webhookEvents: async () => ({ name: 'Errands', events: {} }),
  audit: async () => ({ loadAuditedRecords: none }),
  changeWords: none,
  versionComparer: null,
  loadTrail: async () => ({ records: [], notes: [] }),
  sections: none,
  replacers: none,
  owners: none,
  channels: none,
  personReferences: async () => ({
    findForPerson: async () => ({}),
    listMentions: async () => ({ mentions: [], isCut: false }),
  }),
  listNeedingMail: none,
} satisfies Engine;
