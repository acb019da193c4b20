let chosen: string | undefined;

/**
 * Sets the locale of the viewer's Atlassian account, such as `de-DE` or `de_DE`. If there is none, the browser's locale
 * is used.
 */
export function setLocale(name: string | undefined): void {
  const tag = /^[a-z]{2,3}(?:[-_][A-Z]{2})?\b/.exec(name ?? '')?.[0];
  chosen = tag?.replace('_', '-').replace('en-UK', 'en-GB');
}

export const locale = (): string => chosen ?? new Intl.NumberFormat().resolvedOptions().locale;

/** The format is built on first use, because modules can load before the locale is known. */
export function dateFormat(options: Intl.DateTimeFormatOptions): (at: number | Date) => string {
  let format: Intl.DateTimeFormat | undefined;
  return (at) => {
    format ??= new Intl.DateTimeFormat(chosen, options);
    return format.format(at);
  };
}

export const formatNumber = (number: number, options?: Intl.NumberFormatOptions): string =>
  number.toLocaleString(chosen, options);
