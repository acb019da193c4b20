/** A control, described by what the visitor sees, so that the app needs no marks for the ring. */
export type RingTarget = {
  /** Selects a part of the sandbox's page. Its frames, and the dialogs that they open, belong to it. */
  within: string;
  name: string | RegExp;
  /** Narrows the kind of control, with a selector. */
  kind?: string;
  /** A text that the Slack message around the control contains. */
  about?: string;
  /** The option to choose in a list. */
  choice?: string;
  tip?: string;
  /** Default: the control is selected or open, or shows its `choice`. */
  isDone?: (control: HTMLElement) => boolean;
};

export type NextControl = { control: HTMLElement; tip?: string; isLast?: boolean };

export const FIELDS = 'input, select, textarea';
const BUTTONS = 'button, a[href], summary, [role="tab"], [type="radio"]';
const SELECTED = ':checked, [aria-selected="true"], [aria-pressed="true"], [aria-current="page"]';
const OPEN = '[aria-expanded="true"], [open] > summary';

/** The first control of the path that is on the page and still has to be used. */
export function nextControl(path: readonly RingTarget[]): NextControl | undefined {
  for (const target of path) {
    const control = find(target);
    if (control === undefined || isDone(target, control)) continue;
    if (control.matches(':disabled, [aria-disabled="true"]')) return undefined;
    const { within, choice, tip } = target;
    if (choice === undefined) return { control, tip, isLast: target === path.at(-1) };
    const option = find({ within, name: new RegExp(choice), kind: '[role="option"]' });
    return option === undefined ? { control, tip: `Choose “${choice}”` } : { control: option };
  }
  return undefined;
}

/** Takes the last match, which is the newest in a conversation. An open dialog hides what lies behind it. */
export function find({ within, name, kind = BUTTONS, about = '' }: RingTarget): HTMLElement | undefined {
  const modal = document.querySelector(':modal');
  // Baton's dialogs are appended to the body, but only the frames in Jira and Confluence open them.
  const owner = modal?.parentElement === document.body ? document.querySelector('.jira') : modal;
  const part = document.querySelector(within);
  if (part === null || (owner !== null && !part.contains(owner))) return undefined;
  const root = modal ?? part;
  return allIn(allIn(root, '[role="dialog"], :modal').at(-1) ?? root, kind).findLast(
    (control) =>
      namesOf(control).some((each) => (typeof name === 'string' ? each === name : name.test(each))) &&
      control.closest('.message')?.textContent?.includes(about) !== false &&
      control.checkVisibility(),
  );
}

function allIn(root: ParentNode, selector: string): HTMLElement[] {
  const frames = [...root.querySelectorAll('iframe')].flatMap(({ contentDocument }) => contentDocument ?? []);
  return [root, ...frames].flatMap((each) => [...each.querySelectorAll<HTMLElement>(selector)]);
}

// Each frame has its own classes, so `instanceof` can't tell a field.
const asField = (control: HTMLElement): Partial<HTMLInputElement> => control;

export const textIn = (control: HTMLElement): string => asField(control).value ?? '';

const namesOf = (control: HTMLElement): string[] =>
  [control.ariaLabel, control.title, asField(control).labels?.[0]?.textContent, control.textContent].map(
    (name) => name?.trim() ?? '',
  );

function isDone({ choice, isDone: isUsed }: RingTarget, control: HTMLElement): boolean {
  if (isUsed !== undefined) return isUsed(control);
  if (choice === undefined) return control.matches(`${SELECTED}, ${OPEN}`);
  return (control.querySelector('option:checked') ?? outlineOf(control)).textContent?.includes(choice) === true;
}

/** What looks like the control: the input of a searchable list is only as wide as the typed text. */
function outlineOf(control: HTMLElement): Element {
  if (control.matches('[type="radio"]')) return control.closest('label') ?? control;
  return (control.role === 'combobox' && control.closest('[class*="-control"]')) || control;
}

/** The control's box in the window, or undefined if it's covered or scrolled away. */
export function visibleBoxOf(control: HTMLElement): DOMRect | undefined {
  const outline = outlineOf(control);
  const box = outline.getBoundingClientRect();
  const isOnTop = (element: Element): boolean =>
    element.contains(element.ownerDocument.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
  if (!isOnTop(outline)) return undefined;
  const frame = control.ownerDocument.defaultView?.frameElement;
  if (!frame) return box;
  const { x, y } = frame.getBoundingClientRect();
  box.x += x + frame.clientLeft;
  box.y += y + frame.clientTop;
  return isOnTop(frame) ? box : undefined;
}

export function bringIntoSight(control: HTMLElement): void {
  control.scrollIntoView({ block: 'center' });
  // A menu has a fixed position in its frame, so scrolling to its option can leave the page where it is.
  const frameTop = control.ownerDocument.defaultView?.frameElement?.getBoundingClientRect().top ?? 0;
  const bottom = frameTop + control.getBoundingClientRect().bottom;
  if (bottom > innerHeight) scrollBy(0, bottom - innerHeight / 2);
}
