/**
 * Whether two values would be stored as the same JSON. An undefined member counts as absent, and the order of members
 * matters.
 */
export const isSameJson = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);
