import { afterEach, describe, expect, it } from 'vitest';
import { macro, p, pageLink, picture } from '../../site/subjects/document/given-document';
import { openMacro } from '../../support/sign-offs';
import { wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  RETURN_POLICY as place,
  RELEASES,
  type Story,
  step,
  TEAM,
} from '../../support/story';
import { requestTo } from '../../support/travel-policy';

const ADA = PEOPLE.ada.accountId;
const NAMED = 'Baton doesn’t check the included page Tariffs.';
const UNNAMED = 'Baton doesn’t check the text that this page includes from another page.';
const TEXT = p('These limits apply to every trip.');
const INCLUDE = macro('include', pageLink('Tariffs'));
const CLEO_OR_DEV = step(['cleo', 'dev'], { quorum: { type: 'any' } });
const AUDITOR = step([], { asks: { type: 'external', emails: ['auditor@audit.example'] } });

let story: Story;
afterEach(() => story.sandbox.close());

const edit = (storage: string) => story.editPage(place.id, ADA, { storage });
const request = () => requestTo(story, 'cleo');
const mail = () => story.sandbox.mail.all().at(-1);

async function ask(storage: string, asked = CLEO_OR_DEV) {
  story = await openStory();
  await edit(storage);
  await story.define('Check', [asked], { terms: { undoMinutes: 0, changes: { onChange: 'tell' } } });
  await story.start('Check', { place });
}

async function askAgain(storage: string) {
  accepted(await story.decide('cleo', 'approve', { place }));
  await story.settle();
  await edit(storage);
  await story.start('Check', { place });
}

async function dialog() {
  await story.press('cleo', 'read');
  return story.modal('cleo');
}

async function externalPage() {
  const links = story.sandbox.mail.all().flatMap(({ text }) => /https:\S+\/public\/\S+/.exec(text) ?? []);
  return (await story.sandbox.webTrigger(links.at(-1) ?? '', { method: 'GET' })).text();
}

describe('an included page', () => {
  it.each(['include', 'excerpt-include'])('is named once wherever a person can approve: %s', async (name) => {
    const storage = TEXT + macro(name, pageLink('Tariffs'));
    await ask(storage);
    expect(request()).toContain(NAMED);
    await askAgain(storage);

    const all = [request(), mail()?.text, wordsOf(await story.openHome('cleo')), wordsOf(await dialog())];
    expect(all.map((text) => text?.match(/Baton doesn’t check[^.]*\./g))).toEqual(Array(4).fill([NAMED]));
  });

  it('is named in the byline and in My work', async () => {
    await ask(TEXT + INCLUDE);

    expect((await story.look(place, 'cleo')).approvals).toMatchObject([{ includedNote: NAMED }]);
    expect(accepted(await story.inConfluence('approvals/inbox', 'cleo'))).toMatchObject([{ includedNote: NAMED }]);
  });

  it('comes and goes with edits', async () => {
    await ask(TEXT);
    await edit(TEXT + INCLUDE);
    expect(request()).toContain(NAMED);
    await edit(TEXT + p('Up to 150 euros.'));
    expect(request()).not.toContain('doesn’t check');
  });

  it('is named in the macro and its export, but not for an anonymous reader', async () => {
    await ask(TEXT + INCLUDE);
    accepted(await story.decide('cleo', 'approve', { place }));

    expect((await openMacro(story, 'dev')).lines).toEqual([`Version 2 is approved | ${NAMED}`]);
    for (const exportType of ['pdf', 'other'] as const)
      expect(JSON.stringify(await story.sandbox.exportMacro({ id: place.id, exportType, accountId: ADA }))).toContain(
        NAMED,
      );
    expect((await openMacro(story, 'dev', { accountType: 'anonymous' })).lines).toEqual([
      `Version 2 is approved | ${UNNAMED}`,
    ]);
  });

  it('has no title in a channel', async () => {
    await ask(
      TEXT + INCLUDE,
      step(['ben'], { delivery: { mode: 'channel', channel: { id: RELEASES, name: 'releases' } } }),
    );

    const screen = JSON.stringify(story.sandbox.slack.open({ team: TEAM, user: PEOPLE.ben.slack }));
    expect(screen).toContain(UNNAMED);
    expect(screen).not.toContain('Tariffs');
  });

  it('has its title only behind an external approver’s link', async () => {
    await ask(TEXT + INCLUDE, AUDITOR);

    expect(mail()?.text).toContain(UNNAMED);
    expect(JSON.stringify(mail())).not.toContain('Tariffs');
    expect(await externalPage()).toContain(NAMED);
  });
});

describe('pictures and pages', () => {
  const LINKED = TEXT + picture('routes.png') + INCLUDE + p(`See ${pageLink('Visas')}.`);
  const ADDRESSES = /\/wiki\/download\/attachments\/\d+\/routes\.png.*title=Tariffs.*title=Visas/s;

  it('lead to Confluence from the text', async () => {
    await ask(LINKED);

    expect(JSON.stringify(await dialog())).toMatch(ADDRESSES);
  });

  it('lead to Confluence from the changes', async () => {
    await ask(TEXT);
    await askAgain(LINKED);

    for (const each of [story.message('cleo'), mail(), await story.openHome('cleo'), await dialog()])
      expect(JSON.stringify(each)).toMatch(ADDRESSES);
  });

  it('lead to a picture that was replaced', async () => {
    await ask(LINKED);
    story.sandbox.confluence.attach(place.id, 'routes.png', ADA);
    await story.settle();

    expect(request()).toMatch(/routes\.png\|\[Picture: routes\.png\]> \(replaced\)/);
  });

  it('lead nowhere for an external approver', async () => {
    await ask(TEXT, AUDITOR);
    await externalPage();
    await edit(LINKED);

    const page = await externalPage();
    expect(page).toMatch(/<ins>.*routes\.png/);
    expect(page).not.toContain('/wiki/');
  });
});
