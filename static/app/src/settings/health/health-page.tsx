import type { ReactElement } from 'react';
import { Sections } from '../../frame/sections';
import { switchesTexts } from '../../texts/switches';
import { Switches } from '../switches/switches';
import { Health } from './health';

const { label, overview, switches } = switchesTexts.tabs;

export const HealthPage = (): ReactElement => (
  <Sections
    route="health"
    label={label}
    sections={[
      { id: 'overview', label: overview, content: <Health /> },
      { id: 'switches', label: switches, content: <Switches /> },
    ]}
  />
);
