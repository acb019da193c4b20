/** The offers against which acceptance is measured. One that was declined, withdrawn, or moved counts neither way. */
export const countedOffers = ({ accepted, missed }: { accepted: number; missed: number }): number => accepted + missed;
