import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { isSameName } from '../../../../../src/base/shared/names';
import { followsRequester } from '../../../../../src/base/shared/steps/source-kinds';
import { query } from '../../api';
import { OptionField } from '../../form/fields';
import type { FormPart, PartFaults } from '../../form/part';
import { managerTexts as texts } from '../../texts/outsiders';
import type { Approvers } from './form';

/** Undefined until Slack's profile fields have loaded. */
function useProfileFields(enabled: boolean): readonly { name: string; isLocked: boolean }[] | undefined {
  const { data } = useQuery({ ...query('choices/profile-fields'), enabled });
  return data?.ok ? data.value : undefined;
}

/** These don't prevent saving, because they are fixed in Slack. */
export function useManagerFaults({ path, value }: FormPart<Approvers>): PartFaults {
  const all = useProfileFields(followsRequester(value));
  if (!followsRequester(value) || all === undefined) return [];
  const found = all.filter(({ name }) => isSameName(name, value.field));
  if (found.length > 0 && found.every(({ isLocked }) => isLocked)) return [];
  return [{ field: `${path}.field`, problem: (found.length === 0 ? texts.missing : texts.editable)(value.field) }];
}

export function ManagerField({ part }: { part: FormPart<string> }): ReactElement {
  const all = useProfileFields(true) ?? [];
  const names = [...new Set([part.value, ...all.map(({ name }) => name)])];
  const isLocked = all.some((each) => each.isLocked && isSameName(each.name, part.value));
  return (
    <OptionField
      part={part}
      label={texts.field}
      hint={isLocked ? texts.locked : undefined}
      options={names.map((value) => ({ value, label: value }))}
    />
  );
}
