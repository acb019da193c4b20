export const dateTexts = {
  today: (time: string) => `today, ${time}`,
  yourTime: (when: string) => `${when} your time`,
};
