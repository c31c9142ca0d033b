// A task for ../site that clicks a second time on the same page.
export default async function (page) {
    await page.goto('/');
    for (let click = 0; click < 2; click++) {
        await page.getByRole('button', { name: 'Go' }).click();
        await page.getByText('Done').waitFor();
    }
}
