/** Action IDs of the buttons that don't belong to an engine. */

/** The menu for buttons that do not fit into a row. */
export const MORE = 'more';
/** Used both in messages and in App Home. */
export const DELEGATE = 'delegate';
/** The value of `DELEGATE` in App Home that edits the current absence. Any other value adds one. */
export const CHANGE = 'change';
export const END_DELEGATION = 'end-delegation';
/**
 * The value of `END_DELEGATION` that ends the current absence, which can span several rules. Any other value is a
 * rule's ID.
 */
export const BACK = 'back';
export const SETTINGS = 'settings';
export const DIGEST = 'digest';
export const REFRESH = 'refresh';
/** Shown in a message that hides its subject. It checks the reader's access again. */
export const CHECK_ACCESS = 'check-access';
/** The button of the connection test, which proves that clicks reach Baton. */
export const FINISH_CHECK = 'finish-check';

/** Callback IDs of the forms that don't belong to an engine. */
export const DELEGATE_FORM = 'home-delegate';
/** The form that a recipient opens from a message. It requires a delegate. */
export const DELEGATE_HERE_FORM = 'delegate';
export const SETTINGS_FORM = 'home-settings';
export const DIGEST_FORM = 'home-digest';

/** The callback ID of the form that `/baton request` opens. */
export const REQUEST_FORM = 'request-approval';

/** The titles of the forms for personal settings, by callback ID. */
export const OWN_FORMS = {
  [DELEGATE_FORM]: 'Away',
  [DELEGATE_HERE_FORM]: 'Delegate',
  [SETTINGS_FORM]: 'Your settings',
  [DIGEST_FORM]: 'Daily digest',
} as const;

export const isOwnForm = (callback: string): callback is keyof typeof OWN_FORMS => Object.hasOwn(OWN_FORMS, callback);
