export const SCHEDULE_PREFIX = 'sch-';
