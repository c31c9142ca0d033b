// It looks at one page for half a second, and then does its work on another.
export default async function (page) {
    await page.goto('/news');
    await page.waitForTimeout(500);
    await page.goto('/');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
