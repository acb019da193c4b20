import type { AccountType } from '../../sandbox/forge/resolvers';
import { accountId } from '../../sandbox/world/world';
import type { Answer, SignOff, SignOffsView, WatchResponse } from '../../src/app/contract';
import { accepted, RETURN_POLICY, type Story } from './story';

type Options = {
  id?: string;
  pageVersion?: number;
  version?: string;
  accountType?: AccountType;
  type?: string;
  isSelected?: boolean;
  deferredAt?: number;
  listens?: boolean;
};

/** Loads or polls the macro as Forge would, and returns the answer with its REST points. `by` is a first name. */
export async function openMacro({ sandbox }: Story, by: string, options: Options = {}) {
  const { id = RETURN_POLICY.id, type = 'page', accountType, ...payload } = options;
  const space = sandbox.confluence.spaces().find((each) => each.id === sandbox.confluence.page(id)?.spaceId);
  const answer = await sandbox.invoke({
    module: 'sign-offs',
    functionKey: 'approvals/sign-offs',
    payload,
    accountId: accountType === 'anonymous' ? 'unidentified' : accountId(by),
    context: { accountType, extension: { content: { id, type }, space: space && { id: space.id, key: space.key } } },
  });
  const watched = accepted(answer as Answer<WatchResponse<SignOffsView>>);
  const points = sandbox.invocations().findLast((each) => each.function === 'user-resolver')?.restPoints;
  const signOffs = watched.view?.signOffs ?? [];
  return { ...watched, points, signOffs, lines: signOffs.map((each) => lineOf(each, sandbox.world.people)) };
}

/** The headline and the notes, with first names, and with "DAY" or "TIME" for each date. */
function lineOf({ headline, notes }: SignOff, people: Story['sandbox']['world']['people']): string {
  const sentences = notes.map((note) =>
    note.map((part) => {
      if (typeof part === 'string') return part;
      if ('person' in part) return people.find((each) => each.accountId === part.person)?.name.split(' ')[0];
      return 'day' in part ? 'DAY' : 'TIME';
    }),
  );
  return [headline, ...sentences.map((parts) => parts.join(''))].join(' | ');
}
