import type { WorkItemRecord } from '../records';
import { textOf } from './custom-fields';
import { createField, type Field } from './field';
import { lineKind } from './kinds';

/** A `jira:customField` of the manifest. `type` is the module's ID. */
export type AppField = { readonly name: string; readonly type: string };

const FIRST_NUMBER = 10_900;

/** No edit can set these. Only the app can, with a call of its own. */
export const toAppFields = (declared: readonly AppField[]): readonly Field[] =>
  declared.map(({ name, type }, index) => {
    const number = FIRST_NUMBER + index;
    const id = `customfield_${number}`;
    const read = (item: WorkItemRecord) => textOf(item.custom[id]);
    return createField(lineKind, { id, name, custom: { type, number }, read, write: undefined });
  });
