const TIME = new Intl.DateTimeFormat(undefined, { hour: 'numeric', minute: '2-digit' });
const SHORT = new Intl.DateTimeFormat(undefined, { day: 'numeric', month: 'short', year: 'numeric' });

/** Formats the date codes that Baton uses. Like Slack, writes "yesterday", "today" and "tomorrow" in lowercase. */
export const toSlackDate = (at: number, format: string, now: number): string =>
  format
    .replaceAll('{date_short_pretty}', nearName(at, now) ?? SHORT.format(at))
    .replaceAll('{date_short}', SHORT.format(at))
    .replaceAll('{date_num}', new Date(at).toLocaleDateString('sv'))
    .replaceAll('{time}', TIME.format(at));

const NAMES = ['yesterday', 'today', 'tomorrow'];

function nearName(at: number, now: number): string | undefined {
  const today = new Date(now);
  const day = new Date(at).toDateString();
  return NAMES.find((_, index) => {
    const near = new Date(today.getFullYear(), today.getMonth(), today.getDate() + index - 1);
    return near.toDateString() === day;
  });
}
