import type { ReactElement } from 'react';
import styles from './switch.module.css';

type SwitchProps = { label: string; isOn: boolean; onChange: (isOn: boolean) => void };

export const Switch = ({ label, isOn, onChange }: SwitchProps): ReactElement => (
  <label className={styles.switch}>
    <button type="button" role="switch" aria-checked={isOn} onClick={() => onChange(!isOn)} />
    {label}
  </label>
);
