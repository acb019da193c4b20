import { partName } from '../../../site/subjects/core/change-text';
import type { FieldValue } from '../model';

export const toSingleLine = (text: string): string =>
  text.replace(/\s+/g, (space) => (space.includes('\n') ? ', ' : space)) || 'empty';

export const nameOf = (field: FieldValue): string => field.name ?? partName(field);
