(() => {
  const $ = id => document.getElementById(id);
  const film = JSON.parse($('film').textContent);
  const items = [...document.querySelectorAll('#moments li')];
  const moments = items.map(li => ({t: +li.dataset.t, s: +li.dataset.s, text: li.querySelector('p').textContent}));
  const still = matchMedia('(prefers-reduced-motion: reduce)');
  const map = document.querySelector('#map svg');
  const way = map.querySelector('.way');
  const nodes = [...map.querySelectorAll('.node')];
  const links = [...map.querySelectorAll('.link')];
  const clients = [...map.querySelectorAll('.client')];
  const N = nodes.length;
  const crowd = film.writes.every(w => w[9]);
  // Where the film is: after a moment, by a share of the time to the next one.
  let i = 0, part = 0, playing = false, last = 0;

  const end = k => k + 1 < moments.length ? moments[k + 1].t : film.length;
  const now = () => moments[i].t + part * (end(i) - moments[i].t);
  const seconds = (us, digits) => (us / 1e6).toFixed(digits);
  const time = us => us < 1e6 ? Math.round(us / 1e3) + ' ms' : seconds(us, 2) + ' s';
  const svg = (tag, attributes) => {
    const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
    for (const name in attributes) element.setAttribute(name, attributes[name]);
    return element;
  };

  function dot(from, to, share, css) {
    const [a, b] = [film.points[from], film.points[to]];
    way.append(svg('circle', {class: 'dot ' + css, r: crowd && (css === 'w' || css === 'ok' || css === 'copy') ? 5 : 8,
      cx: a[0] + share * (b[0] - a[0]), cy: a[1] + share * (b[1] - a[1])}));
  }

  function arrow(from, to, css, whole) {
    const [a, b] = [film.points[from], film.points[to]];
    const length = Math.hypot(b[0] - a[0], b[1] - a[1]) || 1, x = (b[0] - a[0]) / length, y = (b[1] - a[1]) / length;
    const far = whole ? length - 31 : length / 2 - 14, tip = [a[0] + x * far + 7 * y, a[1] + y * far - 7 * x];
    way.append(svg('path', {class: 'arrow ' + css, d: `M${a[0] + x * 27 + 7 * y} ${a[1] + y * 27 - 7 * x}L${tip}` +
      `M${tip[0] - 11 * x - 6 * y} ${tip[1] - 11 * y + 6 * x}L${tip}L${tip[0] - 11 * x + 6 * y} ${tip[1] - 11 * y - 6 * x}`}));
  }

  function messages(t) {
    way.replaceChildren();
    if (still.matches) {
      film.flights.filter(f => f[2] >= moments[i].t && f[2] < end(i)).slice(0, 12)
        .forEach(f => arrow(f[0], f[1], f[4], f[5]));
      return;
    }
    for (const [from, to, leave, arrive, kind, arrives] of film.flights) {
      if (t >= leave && t < arrive) dot(from, to, (arrives ? 1 : 0.42) * (t - leave) / (arrive - leave), kind);
    }
    for (const [client, , sent, over, node, outcome, there, back, stored, drawn] of film.writes) {
      if (!drawn || outcome !== 0 || t >= over || node < 0) continue;
      const asked = sent + there, answered = over - back;
      if (t >= answered) dot(node, N + client, (t - answered) / back, 'ok');
      else if (sent >= 0 || there === 0) {
        if (t >= sent && t < asked) dot(N + client, node, (t - sent) / there, 'w');
        else if (t >= asked) stored.forEach(other => {
          const share = 2 * (t - asked) / (answered - asked);
          dot(node, other, share < 1 ? share : 2 - share, 'copy');
        });
      }
    }
  }

  /** Of each client: how long its last confirmed write took, or for how long none was confirmed. */
  function told(t) {
    film.clients.forEach(([name, usual], c) => {
      let confirmed = null, first = Infinity, waiting = false;
      for (const w of film.writes) {
        if (w[0] !== c || w[1] > t) continue;
        first = Math.min(first, w[1]);
        if (w[3] > t || w[5] !== 0) waiting = waiting || w[3] > t || !confirmed || w[3] > confirmed[3];
        if (w[5] === 0 && w[3] <= t && (!confirmed || w[3] > confirmed[3])) confirmed = w;
      }
      const gap = t - (confirmed ? confirmed[3] : first);
      const out = waiting && gap > 2 * usual + 2e5;
      const idle = first === Infinity;
      const dd = $('clients').children[2 * c + 1];
      dd.textContent = idle ? 'not writing' : out ? 'no write acknowledged for ' + time(gap)
        : confirmed ? 'last write took ' + time(confirmed[3] - confirmed[1]) : 'waiting for the first reply';
      dd.className = out ? 'out' : '';
      clients[c].setAttribute('class', 'client' + (out ? ' out' : idle ? ' idle' : ''));
    });
  }

  function show() {
    const t = now();
    nodes.forEach((g, n) => {
      const state = film.nodes[n].filter(s => s[0] <= t).pop() || film.nodes[n][0];
      g.setAttribute('class', 'node ' + state[1]);
      g.querySelector('.sign').textContent = state[2];
      g.querySelector('.role').textContent = state[3];
    });
    links.forEach(g => {
      const [a, b] = [+g.dataset.a, +g.dataset.b];
      const shut = (x, y) => film.cuts.some(c => c[0] === x && c[1] === y && c[2] <= t && t < c[3]);
      const n = shut(a, b) + shut(b, a);
      g.setAttribute('class', 'link' + ['', ' half', ' cut'][n]);
    });
    messages(t);
    told(t);
    const since = t - film.zero;
    const slow = moments[i].s * 1e6 / Math.max(1, end(i) - moments[i].t);
    $('clock').replaceChildren(Object.assign(document.createElement('b'),
      {textContent: (film.since ? '' : since < 0 ? '−' : '+') + seconds(Math.abs(since), 3) + ' s'}),
      (film.since ? (since < 0 ? ' before ' : ' after ') + film.since : '') +
      (slow > 9999 ? ', playback nearly paused' : slow > 1.15 ? ', played ' + Number(slow.toPrecision(2)) + ' times slower'
        : slow < 0.87 ? ', played ' + Number((1 / slow).toPrecision(2)) + ' times faster' : ''));
    if ($('now').textContent !== moments[i].text) $('now').textContent = moments[i].text;
    items.forEach((li, k) => li.classList.toggle('on', k === i));
    if (document.activeElement !== $('seek') || playing) $('seek').value = t;
    $('seek').setAttribute('aria-valuetext', seconds(since, 3) + ' s');
    $('play').textContent = playing ? 'Pause' : atEnd() ? 'Replay' : 'Play';
  }

  const atEnd = () => i === moments.length - 1 && part >= 1;

  function frame(stamp) {
    if (!playing) return;
    let left = last ? Math.min(0.25, (stamp - last) / 1000) * $('speed').value : 0;
    last = stamp;
    while (left > 0 && playing) {
      const rest = (1 - part) * moments[i].s;
      if (left < rest) {
        part += left / moments[i].s;
        left = 0;
      } else if (i + 1 < moments.length) {
        left -= rest;
        i++;
        part = 0;
      } else {
        part = 1;
        playing = false;
      }
    }
    show();
    requestAnimationFrame(frame);
  }

  function play(on) {
    if (on && atEnd()) i = part = 0;
    if (on && !playing) requestAnimationFrame(frame);
    playing = on;
    last = 0;
    show();
  }

  function go(k) {
    i = Math.max(0, Math.min(moments.length - 1, k));
    part = 0;
    show();
  }

  function seek(t) {
    i = moments.reduce((found, m, k) => m.t <= t ? k : found, 0);
    part = Math.min(1, (t - moments[i].t) / Math.max(1, end(i) - moments[i].t));
    show();
  }

  film.clients.forEach(([name]) => {
    $('clients').append(Object.assign(document.createElement('dt'), {textContent: name}), document.createElement('dd'));
  });
  film.nodes.forEach((states, n) => {
    const lane = Object.assign(document.createElement('div'), {className: 'lane'});
    states.forEach((s, k) => {
      const piece = Object.assign(document.createElement('i'), {className: s[1]});
      const until = k + 1 < states.length ? states[k + 1][0] : film.length;
      piece.style.left = 100 * s[0] / film.length + '%';
      piece.style.width = 100 * (until - s[0]) / film.length + '%';
      lane.append(piece);
    });
    lane.append(Object.assign(document.createElement('span'), {textContent: nodes[n].querySelector('.name').textContent}));
    $('lanes').append(lane);
  });
  moments.forEach(m => {
    const mark = Object.assign(document.createElement('i'), {className: 'mark'});
    mark.style.left = 100 * m.t / film.length + '%';
    $('lanes').append(mark);
  });
  $('seek').max = film.length;
  $('seek').step = Math.max(1, Math.round(film.length / 500));
  $('seek').oninput = () => {
    const t = +$('seek').value;
    play(false);
    seek(t);
  };
  $('play').onclick = () => play(!playing);
  $('next').onclick = () => go(i + 1);
  $('back').onclick = () => go(part > 0.3 ? i : i - 1);
  items.forEach((li, k) => li.querySelector('button').onclick = () => {
    go(k);
    $('stage').scrollIntoView({block: 'nearest'});
  });
  document.addEventListener('keydown', event => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.target.matches('select,summary')) return;
    const slider = event.target === $('seek'), key = event.key;
    const does = key === ' ' && !event.target.matches('button') ? () => play(!playing)
      : slider ? null
      : {ArrowRight: () => go(i + 1), ArrowLeft: () => go(i - 1), Home: () => go(0),
        End: () => go(moments.length - 1)}[key];
    if (does) {
      event.preventDefault();
      does();
    }
  });
  show();
})();
