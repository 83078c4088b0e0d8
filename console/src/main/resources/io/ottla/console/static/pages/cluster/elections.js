import { confirmChange } from '../../widgets/dialog.js';
import { post } from './actions.js';

async function elect(wish) {
  const { outcomes } = await post('elections', wish);
  const failed = outcomes.filter((outcome) => outcome.problem);
  const elected = `${outcomes.length - failed.length} of ${outcomes.length} elected`;
  if (failed.length) throw new Error(`${elected}. ${failed[0].topic}-${failed[0].partition}: ${failed[0].problem}`);
  return outcomes.length ? `Leaders: ${elected}.` : 'No partition needs an election.';
}

/** For one topic, or without one for all. */
export function electPreferred(topic) {
  confirmChange({
    title: 'Elect preferred leaders',
    effect: `Makes the first replica the leader of each partition${topic ? ` of ${topic}` : ''}, if it is in sync. No record is lost.`,
    verb: 'Elect',
    run: () => elect({ topic }),
  });
}

export function electUnclean(topic, partition) {
  confirmChange({
    title: `Force a leader for ${topic}-${partition}`,
    effect:
      'A replica that is not in sync becomes the leader. The records that it lacks are lost for good, even ' +
      'acknowledged ones, unless a backup has them. Only a replica that returns with them keeps them for a while, as a stray log. ' +
      'A transaction may lose its end: stop transactional producers first, and look for hanging transactions afterwards. ' +
      'Starting the last leader again instead loses nothing.',
    verb: 'Elect',
    danger: true,
    lost: topic,
    run: () => elect({ topic, partitions: [partition], unclean: true }),
  });
}
