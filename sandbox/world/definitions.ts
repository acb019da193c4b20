import type { World } from './world';

/** First names, which are replaced by the people's account IDs. */
type FirstNames = readonly string[];

type ExampleDefinition = {
  readonly name: string;
  /** The people named in the definition. The definition is left out if one of them is missing from the world. */
  readonly people: FirstNames;
  readonly build: (accountOf: (first: string) => string, world: World) => Readonly<Record<string, unknown>>;
};

const user = (...people: readonly string[]) => ({ type: 'user', people });

/** Everyone in the world works in UTC. */
const OFFICE_HOURS = [1, 2, 3, 4, 5].map((day) => ({ day, from: '09:00', to: '17:00' }));

export const AMOUNT = 'customfield_10103';

/** The smaller worlds keep Baton's defaults, which tests and other Slack emulators rely on. */
const isWholeCompany = (world: World): boolean => world.serviceDesk === true;

function deliveryToReleases({ workspaces: [workspace] }: World) {
  const channel = workspace?.channels.find(({ name }) => name === 'releases');
  return channel && { mode: 'channel', workspace: workspace?.teamId, channel: { id: channel.id, name: channel.name } };
}

/** Example approval definitions, one for each feature to try. */
export const DEFINITIONS: readonly ExampleDefinition[] = [
  {
    name: 'Release approval',
    people: ['Ben', 'Cleo'],
    build: (accountOf, world) => ({
      description: 'Two release managers agree before anything goes out.',
      steps: [
        {
          name: 'Release managers',
          asks: user(accountOf('Ben'), accountOf('Cleo')),
          quorum: { type: 'all' },
          allow: isWholeCompany(world) ? { requestChanges: false, abstain: true } : undefined,
        },
      ],
    }),
  },
  {
    name: 'Purchase',
    // Dev has no Slack user, so Baton sends an email.
    people: ['Ben', 'Dev'],
    build: (accountOf) => ({
      description: 'The budget owner approves spending.',
      steps: [{ name: 'Purchase', asks: user(accountOf('Ben'), accountOf('Dev')), quorum: { type: 'all' } }],
    }),
  },
  {
    name: 'Policy page',
    people: ['Ben', 'Cleo'],
    build: (accountOf) => ({
      description: 'The policy’s owner, then a second reader. An edit needs a new approval.',
      steps: [
        {
          name: 'Policy owner',
          asks: user(accountOf('Ben')),
          quorum: { type: 'all' },
          allow: { requestChanges: true, abstain: false },
          comment: 'on-reject',
          deadline: { dueInMinutes: 960, remindBeforeMinutes: [480] },
        },
        { name: 'Second reader', asks: user(accountOf('Cleo')), quorum: { type: 'any' }, exclude: ['last-editor'] },
      ],
      terms: {
        calendar: { timeZone: 'Etc/UTC', hours: OFFICE_HOURS, holidays: [] },
        changes: { onChange: 'ask-again' },
        undoMinutes: 5,
        validity: { days: 365, renewDaysBefore: 30 },
        onApproved: [{ type: 'add-label', label: 'approved' }],
      },
    }),
  },
  {
    name: 'Release date',
    people: ['Ada', 'Ben', 'Cleo'],
    build: (accountOf, world) => ({
      description: 'The team votes for a day.',
      steps: [
        {
          name: 'Team',
          asks: user(accountOf('Ada'), accountOf('Ben'), accountOf('Cleo')),
          quorum: { type: 'all' },
          vote: {
            options: [{ name: 'Tuesday' }, { name: 'Thursday' }, { name: 'Not this week', rejects: true }],
            choice: 'single',
            tie: 'first',
          },
          allow: { requestChanges: false, abstain: true },
        },
      ],
      terms: isWholeCompany(world) ? { delivery: deliveryToReleases(world) } : undefined,
    }),
  },
  {
    name: 'Supplier contract',
    people: ['Cleo'],
    build: (accountOf) => ({
      description: 'The supplier signs off by email, without an Atlassian account.',
      steps: [
        {
          name: 'Supplier',
          asks: { type: 'external', emails: ['signatory@supplier.example'] },
          quorum: { type: 'all' },
          comment: 'on-reject',
        },
        { name: 'Legal', asks: user(accountOf('Cleo')), quorum: { type: 'all' }, together: true },
      ],
    }),
  },
  {
    name: 'Equipment order',
    people: ['Ben', 'Cleo'],
    build: (accountOf) => ({
      description: 'The manager approves every order, and Finance those of 1,000 or more.',
      scope: { type: 'chosen', projects: ['WARE'] },
      steps: [
        { name: 'Manager', asks: user(accountOf('Ben')), quorum: { type: 'all' } },
        {
          name: 'Finance',
          asks: user(accountOf('Cleo')),
          quorum: { type: 'all' },
          when: { op: 'at-least', fact: `field:${AMOUNT}`, value: 1_000 },
        },
      ],
      terms: { changes: { onChange: 'ask-again', parts: ['summary', 'description', AMOUNT] } },
    }),
  },
];
