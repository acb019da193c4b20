import { describe, expect, it, onTestFinished } from 'vitest';
import { gather } from '../../../src/features/module';
import { givenApp } from '../../support/given-app';
import { accepted } from '../../support/story';
import { expectApprovalsCanEnd, expectWorkCanBeTaken, offeredInSlack } from './answers';
import { APPROVAL_WRITES } from './approval-writes';
import { OWN_CALLS, READS, REFUSED_READS, readInputOf } from './other-calls';
import { toldSince } from './received';
import { expectTrueHealth, expectTrueHistory } from './reports';
import { ROUTING_WRITES } from './routing-writes';
import { type Api, openBusySite, PAGE_MINUTES, type Site } from './site';
import { SITE_WRITES } from './site-writes';
import { SLACK_WRITES } from './slack-writes';
import type { Plan } from './write';

const WRITES = { ...SLACK_WRITES, ...APPROVAL_WRITES, ...ROUTING_WRITES, ...SITE_WRITES };

// The casts forget which answer belongs to which call. The tables' own type has checked that.
const CASES = Object.entries(WRITES).flatMap(([name, cases]) =>
  Object.entries(cases).map(([title, plan]) => ({
    name: name as keyof Api,
    title,
    plan: plan as (site: Site) => Promise<Plan<unknown>>,
  })),
);

async function openSite(name?: keyof Api): Promise<Site> {
  // Baton never forgets an app's credentials, and creates no second app.
  const site = await openBusySite(name === 'slack/create-app' ? 'pasted-token' : 'credentials');
  onTestFinished(() => site.sandbox.close());
  return site;
}

it('knows of every call whether it changes the setup', async () => {
  const { services } = givenApp().app;
  const tables = await gather(services.modules, (module) => module.calls?.(services));
  const declared = new Set(tables.flatMap((table) => Object.keys(table)));
  const listed = [...Object.keys(WRITES), ...READS, ...OWN_CALLS];

  expect(listed.toSorted()).toEqual([...declared].toSorted());
});

it('changes no setup in a call that is listed as a read', async () => {
  const site = await openSite();
  const setup = await loadSetup(site);
  const refusals: string[] = [];

  for (const name of READS) {
    // Jira limits the calls in each second.
    site.sandbox.clock.advance(200);
    const answer = await site.send(name, await readInputOf(name, site));
    if (!answer.ok && !REFUSED_READS.includes(name)) refusals.push(`${name}: ${answer.error}`);
  }
  await site.sandbox.drain();

  // A call that is refused proves nothing.
  expect(refusals).toEqual([]);
  expect(await loadSetup(site)).toEqual(setup);
});

describe('open work goes on after', () => {
  it.for(CASES.map((each) => [`${each.name}: ${each.title}`, each] as const))('%s', async ([, { name, plan }]) => {
    const site = await openSite(name);
    const write = await plan(site);
    const { ends } = write;
    const changedAt = site.sandbox.clock.now();

    const answer = write.count === undefined ? await sendOnce(site, name, write) : await sendThrice(site, name, write);
    const settledAt = site.sandbox.clock.now();
    await site.settle(PAGE_MINUTES + 1);

    await write.check?.(answer);
    await expectTrueHealth(site, write);
    expect(toldSince(site, site.incident, settledAt).length > 0, 'the incident is paged').toBe(ends === undefined);
    if (ends === undefined) await expectWorkCanBeTaken(site, site.incident, write);
    else expect(offeredInSlack(site, site.incident)).toEqual([]);
    if (ends === 'offers') expect(offeredInSlack(site, site.offer)).toEqual([]);
    else await expectWorkCanBeTaken(site, site.offer, write);
    await expectApprovalsCanEnd(site, changedAt, write);
    // A decision updates the messages that asked for it, which can fail by itself.
    await expectTrueHealth(site, write);
    await expectTrueHistory(site, write);
  });
});

async function sendOnce(site: Site, name: keyof Api, { input, by }: Plan<unknown>): Promise<unknown> {
  const answer = await site.ask(name, input, by);
  await site.settle(0.5);
  return answer;
}

/** A double click, and then a repeat because the answers were lost. Returns the last answer. */
async function sendThrice(site: Site, name: keyof Api, write: Plan<unknown>): Promise<unknown> {
  const before = (await write.count?.()) ?? 0;
  const send = () => site.send(name, write.input, write.by);
  const atOnce = (await Promise.all([send(), send()])).map(accepted);
  await site.settle(0.5);
  const answer = await sendOnce(site, name, write);

  expect([...atOnce, answer].filter((each) => write.isSuccess?.(each) === false)).toEqual([]);
  expect(await write.count?.(), 'how many there are now').toBe(before + 1);
  return answer;
}

/** The setup file, and what it leaves out. */
async function loadSetup({ ask, stored }: Site): Promise<unknown> {
  return {
    file: (await ask('site/export')).json,
    tokens: (await ask('api/get')).tokens,
    workspaces: (await ask('slack/get')).connections,
    links: (await ask('people/export')).rows,
    rows: ['definition', 'pool', 'schedule', 'delegation', 'template'].map(stored),
    changes: (await ask('settings/history')).rows.filter(({ what }) => !/export/i.test(what)),
  };
}
