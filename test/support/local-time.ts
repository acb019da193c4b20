/** The instant whose time in UTC is what the clocks of this zone show at `at`. */
export const shiftedTo = (timeZone: string, at: number): number =>
  Date.parse(`${new Date(at).toLocaleString('sv-SE', { timeZone }).replace(' ', 'T')}Z`);

export const localHour = (at: number, timeZone: string): string =>
  new Date(shiftedTo(timeZone, at)).toUTCString().replace(/^(\w+), (\d+) \w+ \d+ (\d+).*/, '$1 $2 $3');
