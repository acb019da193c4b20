let chosen: string | undefined;

/**
 * Sets the locale of the viewer's Atlassian account, such as `de-DE` or `de_DE`. If there is none, the browser's locale
 * is used.
 */
export function setLocale(name: string | undefined): void {
  const tag = /^[a-z]{2,3}(?:[-_][A-Z]{2})?\b/.exec(name ?? '')?.[0];
  chosen = tag?.replace('_', '-').replace('en-UK', 'en-GB');
}

/** Baton's words are English, so its dates and numbers are too. The viewer's locale chooses only the clock. */
export function locale(): string {
  const { hour12 } = new Intl.DateTimeFormat(chosen, { hour: 'numeric' }).resolvedOptions();
  return hour12 ? 'en-US' : 'en-US-u-hc-h23';
}

/** The format is built on first use, because modules can load before the locale is known. */
export function dateFormat(options: Intl.DateTimeFormatOptions): (at: number | Date) => string {
  let format: Intl.DateTimeFormat | undefined;
  return (at) => {
    format ??= new Intl.DateTimeFormat(locale(), options);
    return format.format(at);
  };
}

export const formatNumber = (number: number, options?: Intl.NumberFormatOptions): string =>
  number.toLocaleString('en-US', options);
