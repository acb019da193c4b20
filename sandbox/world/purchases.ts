import type { ListedField, World } from './world';

/** The fields by which the company decides who approves a purchase. */

export const DEPARTMENT = { id: 'customfield_10104', name: 'Department' };
export const CATEGORY = { id: 'customfield_10107', name: 'Category' };

const CATEGORY_FIELD: ListedField = {
  ...CATEGORY,
  schema: { type: 'option', custom: 'com.atlassian.jira.plugin.system.customfieldtypes:select', customId: 10107 },
};

/** The first three are those of the smaller worlds, and keep their IDs. */
const DEPARTMENTS = [
  ...['Engineering', 'Marketing', 'Warehouse', 'Customer service', 'Design', 'Facilities'],
  ...['Finance', 'IT', 'Legal', 'People', 'Product', 'Sales'],
];
const CATEGORIES = ['Hardware', 'Services', 'Software', 'Supplies'];

const toOptions = (names: readonly string[], firstId: number) =>
  names.map((name, index) => ({ id: String(firstId + index), name }));

export const withPurchaseFields = (world: World): World => ({
  ...world,
  fields: [...(world.fields ?? []), CATEGORY_FIELD],
  fieldValues: { [DEPARTMENT.id]: toOptions(DEPARTMENTS, 10_201), [CATEGORY.id]: toOptions(CATEGORIES, 10_221) },
});
