import { beforeAll, expect, it } from 'vitest';
import { type Format, forgottenRaise, PIN_COMMAND, readFormats, readPins } from './formats';

const pins = readPins();
let formats: readonly Format[];

beforeAll(() => {
  formats = readFormats();
}, 120_000);

it('raises v whenever something stored gains a member or an enum value', () => {
  expect(formats.flatMap((format) => forgottenRaise(pins, format) ?? [])).toEqual([]);
});

it('pins the present format of everything stored', () => {
  const pinned = new Set(pins.map((pin) => JSON.stringify(pin)));
  const unpinned = formats.filter((format) => !pinned.has(JSON.stringify(format))).map(({ name }) => name);
  const gone = pins.filter((pin) => !formats.some(({ name }) => name === pin.name)).map(({ name }) => name);

  expect([...unpinned, ...gone], `Run \`${PIN_COMMAND}\`, or exempt a cache or lock in formats.ts`).toEqual([]);
});

it.each([
  ['labels', 'isAsViewer'],
  ['labels.state', "'released'"],
])('notices that %s has gained %s, unless v is higher', (path, word) => {
  const present = formats.find(({ name }) => name === 'approvals/store/subject-index.ts');
  if (present === undefined) throw new Error('The subject index wasn’t found');
  const earlier = {
    ...present,
    members: { ...present.members, [path]: String(present.members[path]).replace(word, '') },
  };

  expect(forgottenRaise([earlier], present)).toContain(`has gained ${path}.${word}, which`);
  expect(forgottenRaise([{ ...earlier, v: present.v - 1 }], present)).toBeUndefined();
});
