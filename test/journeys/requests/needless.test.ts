import { expect, it, onTestFinished } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import { instantOf } from '../../support/company';
import { ADDRESS_FIELD, askOutsider, CONTENT } from '../../support/outsiders';
import { wordsOf } from '../../support/slack-reading';
import { GO_AHEAD, openTeam } from './team';

it('reminds the delegate of an approver who is away, and not the approver', async () => {
  const deadline = { dueInMinutes: 60, remindBeforeMinutes: [45], onExpiry: 'wait' };
  const team = await openTeam({ steps: [{ ...GO_AHEAD, deadline }] });
  const period = { from: team.sandbox.clock.now(), until: instantOf('Oct 17 00:00') };
  await team.inMyWork('lea', 'delegations/save', { ...period, definitions: 'all', to: [accountId('eva')] });
  await team.start();
  await team.wait(25);
  expect([team.messages('lea').length, team.messages('eva').length]).toEqual([1, 2]);
});

it('sends no closing email to the colleague whose decision ended the approval', async () => {
  const team = await openTeam({ mode: 'email' });
  await team.start();
  for (const who of ['ana', 'ben', 'lea'] as const) await team.decide(who);
  await team.wait(11);
  expect(['ben', 'dev', 'lea'].map((who) => team.emails(who).length)).toEqual([2, 2, 1]);
});

it('leaves out the field that names an outsider, and shows her what she asked for when she is asked again', async () => {
  const terms = { changes: { onChange: 'ask-again', parts: ['description', ADDRESS_FIELD] } };
  const asked = await askOutsider('pat', { terms, step: { allow: { requestChanges: true } } });
  onTestFinished(() => asked.sandbox.close());
  const { html } = await asked.visit();
  expect(wordsOf(asked.message())).toContain(CONTENT);
  expect(wordsOf(asked.message()) + html).not.toContain('Manager email');
  expect(html).toMatch(/<footer class="hint">Version \S+ \(this code/);

  const hidden = [...html.matchAll(/type="hidden" name="(\w+)" value="([^"]*)"/g)].map(([, name, value]) => [
    name,
    value,
  ]);
  await asked.visit(
    String(
      new URLSearchParams({
        ...Object.fromEntries(hidden),
        decision: 'request-changes',
        comment: 'Take the smaller one.\nAnd a bag.',
      }),
    ),
  );
  await asked.after(asked.story.act('ben', { type: 'resubmit', step: 0, comment: 'SECRET reply' }, asked.place));

  for (const text of [wordsOf(asked.message()), (await asked.visit()).html]) {
    expect(text).toMatch(/You asked for changes.*Take the smaller one\.(\r?\n|<br>)+(> )?And a bag\./s);
    expect(text).not.toContain('SECRET');
  }
});
