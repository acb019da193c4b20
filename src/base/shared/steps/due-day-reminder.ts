/**
 * How long before its deadline a new step reminds. A deadline in working days falls within working hours, so this is on
 * the same day, or else at the end of the working day before. If silence approves, it is also the time of the last call.
 */
export const DUE_DAY_REMINDER_MINUTES = 60;

export const isDueDayReminder = (remindBeforeMinutes: readonly number[]): boolean =>
  remindBeforeMinutes.length === 1 && remindBeforeMinutes[0] === DUE_DAY_REMINDER_MINUTES;
