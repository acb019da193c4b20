import * as z from 'zod/mini';
import { toSlackTeamId } from '../../base/shared/brand';

export const textUpTo = (maxChars: number) =>
  z.string().check(z.maxLength(maxChars, `must be at most ${maxChars} characters`));
export const matching = (pattern: RegExp, problem: string) => z.string().check(z.trim(), z.regex(pattern, problem));

export const teamId = z.pipe(
  z.string().check(z.regex(/^[TE][A-Z0-9]{1,30}$/, 'must be the id of a workspace')),
  z.transform(toSlackTeamId),
);
