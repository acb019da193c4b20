import { createHash } from 'node:crypto';
import type { Confluence } from '../atlassian/confluence';
import type { Jira } from '../atlassian/jira';
import { createReadAhead } from '../ledger/read-ahead';
import { createPeopleLists } from '../people/people-lists';
import { createProfiles } from '../people/profiles';
import type { Ports, StoreRef } from '../ports';
import { inParallel } from '../shared/parallel';
import { createSubjectAccess, pageAccessRefs } from '../subjects/access';
import type { Subject } from '../subjects/core/model';
import type { ApiToken } from './tokens';

/** A token sees what Jira and Confluence show the person who created it. */
export type Visibility = {
  /** Asks the product, as every write does. */
  now(token: ApiToken, subject: Subject): Promise<boolean>;
  /** For reads, in the order of the subjects. A yes is kept, because polling would use up the shared REST points. */
  lately(token: ApiToken, subjects: readonly Subject[]): Promise<readonly boolean[]>;
};

type Deps = Pick<Ports, 'store' | 'clock'> & { jira: Jira; confluence: Confluence };

const KEPT_SECONDS = 300;
const AT_ONCE = 8;

export function createVisibility({ store, clock, jira, confluence }: Deps): Visibility {
  // Access to a page depends on three cached values, which are read in one call.
  const reader = createReadAhead(store);
  const cached = { store: { ...store, getMany: reader.getMany }, clock, jira, confluence };
  const access = createSubjectAccess({
    jira,
    confluence,
    lists: createPeopleLists(cached),
    accounts: createProfiles(cached),
  });
  const sees: Visibility['now'] = async ({ createdBy }, subject) =>
    (await access.accessOf(subject, createdBy)) === 'yes';

  const now: Visibility['now'] = async (token, subject) => {
    await reader.preload(refsOf(token, subject));
    return sees(token, subject);
  };

  const lately: Visibility['lately'] = async (token, subjects) => {
    const byKey = new Map(subjects.map((each) => [keyOf(token, each), each]));
    reader.expect(subjects.flatMap((each) => refsOf(token, each)));
    const kept = await reader.getMany([...byKey.keys()].map((key) => ({ key })));
    const known = [...kept].filter(([, until]) => Number(until) > clock.now()).map(([key]) => key);
    const unknown = [...byKey].filter(([key]) => !known.includes(key));
    const seen = (
      await inParallel(AT_ONCE, unknown, async ([key, each]) => ((await sees(token, each)) ? [key] : []))
    ).flat();
    const until = clock.now() + KEPT_SECONDS * 1_000;
    await store.setMany(
      seen.map((key) => ({ key, value: until })),
      KEPT_SECONDS,
    );
    const visible = new Set([...known, ...seen]);
    return subjects.map((each) => visible.has(keyOf(token, each)));
  };

  return { now, lately };
}

const refsOf = ({ createdBy }: ApiToken, { kind, container }: Subject): readonly StoreRef[] =>
  kind === 'page' ? pageAccessRefs({ account: createdBy, space: container }) : [];

/** A new title or space is never shown on the strength of an earlier answer. */
function keyOf({ createdBy }: ApiToken, { kind, id, container, title }: Subject): string {
  const about = JSON.stringify([createdBy, kind, id, container, title]);
  return `visible:${createHash('sha256').update(about).digest('hex')}`;
}
