import { partName } from '../../../site/subjects/core/change-text';
import type { FieldValue } from '../model';

export const toSingleLine = (text: string): string => text.replace(/\s*\n\s*/g, ', ') || 'empty';

export const nameOf = (field: FieldValue): string => field.name ?? partName(field);
