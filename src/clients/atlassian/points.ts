import type { ProductRequest, ProductResponse } from '../../base/ports';
import { asRecord } from '../../base/shared/parse';

/** The points that all sites share each hour, unless Atlassian grants the app a quota for each site. */
export const SHARED_QUOTA = 65_000;

/** The price of each work item, space or page in a response. */
const OBJECT = 1;
/** The price of each user, group or permission in a response. */
const IDENTITY = 2;

type Price = (body: unknown) => number;

const listIn = (body: unknown, member?: string): readonly unknown[] => {
  const list = member === undefined ? body : asRecord(body)[member];
  return Array.isArray(list) ? list : [];
};
const each =
  (points: number, member?: string): Price =>
  (body) =>
    points * listIn(body, member).length;

const restrictedTo: Price = (body) =>
  listIn(body, 'results')
    .flatMap((result) => Object.values(asRecord(asRecord(result).restrictions)))
    .reduce<number>((points, listed) => points + each(IDENTITY, 'results')(listed), 0);

const granted: Price = (body) => each(IDENTITY, 'globalPermissions')(body) + each(IDENTITY, 'projectPermissions')(body);

/** The reads that return priced objects, by method and path. Any other request, and every write, costs only the base. */
const READS: readonly (readonly [RegExp, Price])[] = [
  [
    /^GET (myself|user|user\/current|project\/[^/]+\/permissionscheme)$|^POST content\/[^/]+\/permission\/check$/,
    () => IDENTITY,
  ],
  [/^GET user\/(search|groups|email\/bulk|(viewissue|assignable)\/search)$/, each(IDENTITY)],
  [/^GET (user\/bulk|group\/member)$/, each(IDENTITY, 'values')],
  [/^GET groups\/picker$/, each(IDENTITY, 'groups')],
  [/^GET mypermissions$/, (body) => IDENTITY * Object.keys(asRecord(asRecord(body).permissions)).length],
  [/^POST permissions\/check$/, granted],
  [/^GET project\/[^/]+\/role\/[^/]+$/, (body) => OBJECT + each(IDENTITY, 'actors')(body)],
  [/^GET (search\/user|space-roles|spaces\/[^/]+\/(permissions|role-assignments))$/, each(IDENTITY, 'results')],
  [/^GET spaces\/[^/]+\/operations$/, each(IDENTITY, 'operations')],
  [/^GET content\/[^/]+\/restriction$/, restrictedTo],
  [/^POST (issue\/bulkfetch|search\/jql)$/, each(OBJECT, 'issues')],
  [/^GET project\/search$/, each(OBJECT, 'values')],
  [/^GET project\/[^/]+\/statuses$/, each(OBJECT)],
  [/^GET (search|spaces|pages|spaces\/[^/]+\/pages|pages\/[^/]+\/(ancestors|attachments))$/, each(OBJECT, 'results')],
  [/^GET (issue|project|pages|spaces)\/[^/]+(\/(editmeta|changelog|role))?$/, () => OBJECT],
];

/** Every API's path starts with three segments, such as `rest/api/3` or `wiki/api/v2`. */
const API_SEGMENTS = 3;

/**
 * Estimates what a call took from the hourly quota, because responses don't say: one point, plus the objects that were
 * read. https://developer.atlassian.com/cloud/jira/platform/rate-limiting/
 */
export function pointsOf({ method, path }: ProductRequest, { status, body }: ProductResponse): number {
  if (status === 429) return 0;
  const name = `${method} ${path.slice(API_SEGMENTS).join('/')}`;
  const price = status < 300 ? READS.find(([pattern]) => pattern.test(name))?.[1] : undefined;
  return 1 + (price?.(body) ?? 0);
}
