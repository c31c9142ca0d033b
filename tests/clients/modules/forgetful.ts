// Each method asks both nodes, and hands the wrong answer on or none.
const [FIRST, SECOND] = [import.meta.env.VITE_API_BASE_URL, ...import.meta.env.VITE_API_BACKUP_URLS.split(',')];

export async function returnsNothing(path: string, options: RequestInit): Promise<Response | undefined> {
    const answer = await fetch(FIRST + path, options);
    if (answer.ok) {
        return answer;
    }
    await fetch(SECOND + path, options);
}

export async function returnsTheFirst(path: string, options: RequestInit): Promise<object> {
    const answer = await fetch(FIRST + path, options);
    if (!answer.ok) {
        await (await fetch(SECOND + path, options)).json();
    }
    return { status: answer.status, data: await answer.json() };
}

export async function callsAllWell(path: string, options: RequestInit): Promise<object> {
    await (await fetch(SECOND + path, options)).json();
    return { status: 200, data: await (await fetch(FIRST + path, options)).json() };
}

export async function usesItUp(path: string, options: RequestInit): Promise<Response> {
    const answer = await fetch(FIRST + path, options);
    if (answer.ok) {
        return answer;
    }
    const second = await fetch(SECOND + path, options);
    await second.text();
    return second;
}

export async function returnsAnError(path: string, options: RequestInit): Promise<object> {
    const answer = await fetch(FIRST + path, options);
    if (answer.ok) {
        return answer.json();
    }
    await (await fetch(SECOND + path, options)).json();
    return new Error('the first node has failed');
}

export async function wrapsAnError(path: string, options: RequestInit): Promise<object> {
    const data = await returnsAnError(path, options);
    return data instanceof Error ? { ok: false, error: data.message } : { ok: true, data };
}

export async function leavesEarly(path: string, options: RequestInit): Promise<object> {
    const answer = await fetch(FIRST + path, options);
    return answer.ok ? answer.json() : Promise.race([(await fetch(SECOND + path, options)).json(), []]);
}
