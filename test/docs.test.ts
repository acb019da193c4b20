import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { MAX_PEOPLE } from '../src/approvals/core/definition';
import { MAX_STEPS } from '../src/base/shared/steps/limits';
import { appManifest, SCOPES } from '../src/features/slack-setup/app-manifest';
import { MAX_CONNECTIONS } from '../src/messaging/workspaces/model';

const read = (page: string) => readFileSync(page, 'utf8');
const [, slack = ''] = read('docs/guides/set-up.md').split('### In Slack');

it('explains exactly the Slack scopes that Baton requests', () => {
  const rows = [...slack.matchAll(/^\| `([a-z.]+:[\w:.]+|commands)` \|/gm)];

  expect(rows.map(([, scope]) => scope)).toEqual(SCOPES.map(({ scope }) => scope));
});

it('names exactly the Slack events that Baton subscribes to', () => {
  const address = 'https://site.example/x1';
  const { settings } = appManifest({ interactions: address, events: address, commands: address, oauth: address });
  const [, listed = ''] = /It subscribes to [\w ]+ events: ([^.]+)\./s.exec(slack) ?? [];

  expect([...listed.matchAll(/`(\w+)`/g)].map(([, name]) => name)).toEqual(settings.event_subscriptions.bot_events);
});

it('explains each scope in manifest.yml', () => {
  const { permissions }: { permissions: { scopes: string[] } } = parse(read('manifest.yml'));
  const deployment = read('docs/guides/set-up.md');

  expect(permissions.scopes.filter((scope) => !deployment.includes(`\`${scope}\``))).toEqual([]);
});

it('explains each outside host in manifest.yml', () => {
  const hosts = read('manifest.yml').match(/(?<=- address: '?)[\w*.-]+/g) ?? [];

  expect(hosts).toContain('slack.com');
  expect(hosts.filter((host) => !read('docs/guides/set-up.md').includes(`\`${host}\``))).toEqual([]);
});

it('describes exactly the entities in manifest.yml', () => {
  const { app }: { app: { storage: { entities: { name: string }[] } } } = parse(read('manifest.yml'));
  const [, table = ''] = /^\| Entity \|(.+?)\n\n/ms.exec(read('docs/reference/privacy.md')) ?? [];
  const listed = table.match(/(?<=^\| `)[\w-]+/gm) ?? [];

  expect(listed.toSorted()).toEqual(app.storage.entities.map(({ name }) => name).toSorted());
});

it('explains exactly the warnings and errors that Baton logs', () => {
  // In src/forge/handlers.ts, `report` is `log.warn` or `log.error`, depending on the error.
  const logCall = /(?<=\b(?:log\.warn|log\.error|report)\(\s*')[\w-]+/g;
  const logged = globSync('src/**/*.ts').flatMap((file) => read(file).match(logCall) ?? []);
  const [, section = ''] = read('docs/engineers/log-events.md').split('## Warnings and errors in the logs');
  const firstCells = section.match(/^\| `[^|]+/gm) ?? [];
  const listed = firstCells.flatMap((cell) => cell.match(/[\w-]+/g) ?? []);

  expect(listed.toSorted()).toEqual([...new Set(logged)].toSorted());
});

it('states the same main limits in README.md', () => {
  const readme = read('README.md');

  expect(readme).toContain(`at most ${MAX_PEOPLE} people and ${MAX_STEPS} steps`);
  expect(readme).toContain(`up to ${MAX_CONNECTIONS} Slack workspaces`);
});

const anchorsIn = (page: string): readonly string[] =>
  [...read(page).matchAll(/^#+ (.+)/gm)].map(([, title = '']) =>
    title
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );

it.each(globSync(['*.md', 'docs/**/*.md']))('links only to files and headings that exist: %s', (page) => {
  const links = read(page).match(/(?<=\]\(|src=")(?!\w+:)[^)\s"]+/g) ?? [];
  const broken = links.filter((link) => {
    const [path, anchor] = link.split('#');
    const target = path ? join(dirname(page), path) : page;
    return !existsSync(target) || (anchor !== undefined && !anchorsIn(target).includes(anchor));
  });

  expect(broken).toEqual([]);
});

const ENGINEERS_PAGES = ['CONTRIBUTING.md', ...globSync('docs/engineers/*.md')];

it.each(ENGINEERS_PAGES)('names only source files and folders that exist: %s', (page) => {
  const tree = globSync('{src,test,sandbox,bench,static/app/src}/**/*.*').map((file) => `/${file}`);
  const named = read(page).match(/(?<=`)(?:[\w-]+\/)*[\w.-]+(?:\.tsx?|\/)(?=`)/g) ?? [];
  const outside = ['docs/', 'vitest.config.ts', 'atlassian/forge-events/', 'metadata/web-api/'];

  expect(named.filter((path) => !outside.includes(path) && !tree.some((file) => file.includes(`/${path}`)))).toEqual(
    [],
  );
});

it('names only existing functions in the walkthroughs of a click and a new work item', () => {
  const steps = [...read('docs/engineers/architecture.md').matchAll(/^\| \d+ \| `(\w+)` \| `([\w/.-]+)` \|/gm)];
  const missing = steps.filter(
    ([, name, file]) => !new RegExp(`(function\\*?|const|async) ${name}\\b`).test(read(`src/${file}`)),
  );

  expect(steps.length).toBeGreaterThan(0);
  expect(missing.map(([, name]) => name)).toEqual([]);
});
