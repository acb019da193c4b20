export const assignmentTexts = {
  title: 'Assignment',
  menu: 'the assignment',
  onlyMenu: 'Actions',
  actions: {
    accept: 'Accept',
    reassign: 'Reassign',
    assign: 'Assign',
    'take-over': 'Take over',
    'hand-over': 'Hand over',
    'route-again': 'Route again',
  },
  chooseOther: 'Choose someone else',
  failed: 'Couldn’t change the assignment',
  why: (name: string) => `Why ${name}?`,
  whyWaiting: 'Why is it waiting?',
  candidates: 'Candidates',
  chosen: 'Chosen',
};
