import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { createSandbox } from '../../../sandbox/sandbox';
import { defaultWorld } from '../../../sandbox/world/world';
import type { AdminApi } from '../../../src/app/contract';
import { gather } from '../../../src/features/module';
import { readJsonLines } from '../../stored/fixtures';
import { faultsIn, loadSchemas } from '../../stored/inputs';
import { givenApp } from '../../support/given-app';
import {
  accepted,
  PEOPLE,
  type PersonName,
  type Place,
  RETURN_POLICY,
  type Story,
  step,
  storyOf,
} from '../../support/story';
import { openWorkStory } from '../../support/work-story';

/** Ada and Ben are Jira admins and approvers. Only Ben can open the subject, whose title and text have this word. */
const SECRET = 'Merger';
const [BEN, CLEO] = [PEOPLE.ben.accountId, PEOPLE.cleo.accountId];
const READERS = { users: [BEN, CLEO, APP_ACCOUNT.accountId] };
const world = {
  ...defaultWorld,
  people: defaultWorld.people.map((each) => (each.accountId === BEN ? { ...each, admin: true } : each)),
};

const { services } = givenApp().app;
const tables = await gather(services.modules, (module) => module.calls?.(services));
const CALLS = tables.flatMap((table) => Object.entries(table).map(([name, { access }]) => ({ name, access })));
type Call = (typeof CALLS)[number];

/** One valid input for each call that needs one. */
const INPUTS = new Map(readJsonLines('../journeys/access/call-inputs.jsonl', z.tuple([z.string(), z.unknown()])));

type Subject = {
  /** Creates the subject, and returns where it is and what an admin would search for. */
  create(story: Story): Promise<{ place: Place; text: string }>;
  restrict(story: Story): void;
  /** Some of the calls that show it to Ben. They prove that the word can be found. */
  readonly shownBy: readonly string[];
};

const SUBJECTS: Readonly<Record<string, Subject>> = {
  'a work item with a security level': {
    async create(story) {
      const id = await story.createItem(CLEO, { summary: `${SECRET} plans` });
      // Once Ada has lost her offer, one of the two waits for her as the lead.
      await story.createItem(CLEO, { summary: `${SECRET} budget` });
      await story.settle(1);
      return { place: { kind: 'work-item', id }, text: 'SHOP-3' };
    },
    restrict({ sandbox }) {
      for (const key of ['SHOP-3', 'SHOP-4']) sandbox.jira.restrict(key, READERS, CLEO);
    },
    shownBy: ['panel/watch', 'inbox/watch', 'audit/trace', 'notifications/get', 'assignments/offers', 'load/now'],
  },
  'a restricted page': {
    async create(story) {
      await story.editPage(RETURN_POLICY.id, CLEO, { title: `${SECRET} plans`, text: `The ${SECRET} is in May.` });
      return { place: RETURN_POLICY, text: `${world.site.url}/wiki/spaces/POL/pages/${RETURN_POLICY.id}` };
    },
    restrict: ({ sandbox }) => sandbox.confluence.restrict(RETURN_POLICY.id, READERS, CLEO),
    shownBy: ['panel/watch', 'inbox/watch', 'audit/trace', 'notifications/get', 'space/approvals'],
  },
};

/** Ada has got her messages while she still had access, so Baton's records of them have the word too. */
async function givenSecret({ create, restrict }: Subject) {
  const routing = { members: ['ada', 'ben'], pool: { capacity: 1 }, rule: { acceptMinutes: 600 } } as const;
  const story = await openWorkStory({ ...routing, options: { world } });
  const definitionId = await story.define('Review', [step(['ada', 'ben', 'dev'])]);
  const { place, text } = await create(story);
  const { id: approvalId } = await story.start('Review', { by: 'cleo', place });
  accepted(await story.decide('dev', 'approve', { comment: `The ${SECRET} is fine.`, place }));
  const key = (await story.history()).find((row) => row.key.startsWith(approvalId))?.key;
  restrict(story);
  // A reader's access is cached for up to an hour.
  await story.settle(65);

  const subjectId = { [place.kind === 'page' ? 'pageId' : 'workItemId']: place.id };
  const ids = { approvalId, approvalIds: [approvalId], definitionId, ...subjectId, key, keys: [key], text };
  const { pool } = story;
  return { story, place, real: { ...ids, accountId: BEN, person: BEN, space: 'SHOP', pool, poolId: pool } };
}

type Secret = Awaited<ReturnType<typeof givenSecret>>;

/** All real IDs at once, of which a schema drops those that it doesn't know, and the call's valid input with real IDs. */
function payloadsOf({ name }: Call, { real }: Secret): readonly unknown[] {
  const valid = JSON.stringify(INPUTS.get(name) ?? {})
    .replace(/"apr-\w+"/g, `"${real.approvalId}"`)
    .replace(/"def-[\w-]+"/g, `"${real.definitionId}"`);
  return [real, JSON.parse(valid, (member, value) => (Object.hasOwn(real, member) ? Object(real)[member] : value))];
}

/** Makes the call from each page that has it. */
async function answersTo(call: Call, by: PersonName, secret: Secret, story: Story): Promise<string> {
  const { name, access } = call;
  const answers: unknown[] = [];
  for (const payload of payloadsOf(call, secret)) {
    if (access !== 'user') answers.push(await story.admin(name as keyof AdminApi, payload, by));
    if (access === 'admin' || access === 'help') continue;
    answers.push(await story.at(secret.place, name, by, payload));
    answers.push(await story.own(name, by, payload));
    answers.push(await story.inConfluence(name, by, payload));
    answers.push(await story.inSpace('space-approvals', name, by, payload));
  }
  return JSON.stringify(answers);
}

it('has a valid input for every call, and none for a call that doesn’t exist', async () => {
  const names = new Set(CALLS.map(({ name }) => name));
  const faults = (await loadSchemas())
    .filter(([name]) => names.has(name))
    .flatMap(([name, schema]) => faultsIn(schema, INPUTS.get(name) ?? {}).map((fault) => `${name}: ${fault}`));

  expect(faults).toEqual([]);
  expect([...INPUTS.keys()].filter((name) => !names.has(name))).toEqual([]);
});

describe.each(Object.entries(SUBJECTS))('%s', (_, subject) => {
  it('is shown by no call to an admin who can’t open it, even right after it was shown to someone else', async () => {
    const secret = await givenSecret(subject);
    const from = secret.story.sandbox.snapshot();
    const shownTo = { ben: [] as string[], ada: [] as string[] };

    for (const call of CALLS) {
      // Each call gets a copy of the site, because it may change or delete things.
      const sandbox = await createSandbox({ from, log: () => {} });
      // Ben's call fills the caches, which must not serve Ada.
      for (const by of ['ada', 'ben', 'ada'] as const) {
        if ((await answersTo(call, by, secret, storyOf(sandbox))).includes(SECRET)) shownTo[by].push(call.name);
      }
      await sandbox.close();
    }

    expect(shownTo.ada).toEqual([]);
    expect(shownTo.ben).toEqual(expect.arrayContaining([...subject.shownBy]));
  });
});
