import { z } from 'zod';

const name = z.string().min(1);

/** The project permissions that a write needs. */
export const WRITE_PERMISSIONS = ['EDIT_ISSUES', 'ADD_COMMENTS', 'ASSIGN_ISSUES', 'TRANSITION_ISSUES'] as const;
const permissions = z.array(z.enum(WRITE_PERMISSIONS)).readonly();

const statusProperties = z.strictObject({
  /** `jira.permission.*.denied`: what the app may not do in this status. */
  denied: permissions.optional(),
  /** `jira.issue.editable`: if false, no one can edit fields or comments, although they keep the permission. */
  isEditable: z.boolean().optional(),
});

const transitionSetup = z.strictObject({
  /** The name of one of the workflow's transitions changes that transition. Any other name adds one. */
  name,
  /** A new transition starts from every status by default. */
  from: z.array(name).readonly().optional(),
  to: name.optional(),
  isRemoved: z.boolean().optional(),
  /** A condition that people meet, and the app doesn't. */
  isHiddenFromApp: z.boolean().optional(),
  /** The words of a validator that people pass, and the app doesn't. */
  refusal: name.optional(),
  /** The fields on its screen, by ID. A required one needs a value or a default. `{}` is no screen. */
  screen: z.record(name, z.strictObject({ required: z.boolean(), hasDefaultValue: z.boolean().optional() })).optional(),
  /** What its post functions set, in the format of an edit's `fields`. It can include the resolution. */
  sets: z.record(name, z.unknown()).optional(),
});
export type TransitionSetup = z.infer<typeof transitionSetup>;

/** How a project's configuration gets in the way of writes. `{}` is a project that allows everything. */
export const strictness = z.strictObject({
  /** What the permission scheme doesn't grant the app. */
  denied: permissions.optional(),
  /** The scheme doesn't grant the app "Edit own comments". */
  deniesCommentEdits: z.boolean().optional(),
  /** By the status's name. */
  statuses: z.record(name, statusProperties).optional(),
  /** Jira lists these first, in this order, and then the rest of the workflow's transitions. */
  transitions: z.array(transitionSetup).readonly().optional(),
  /** The IDs of fields that no one can edit, except on a transition's screen. */
  offEditScreen: z.array(name).readonly().optional(),
});
export type Strictness = z.infer<typeof strictness>;

/** What the whole site refuses. `{}` is a site that allows everything. */
export type SiteStrictness = {
  /** An admin has turned off outgoing mail. */
  readonly isMailOff?: boolean;
  /** A search for projects that finds none gets 404, as the specification says. No recording shows that. */
  readonly refusesEmptyProjectSearch?: boolean;
};
